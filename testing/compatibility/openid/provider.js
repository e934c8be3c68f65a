// An OpenID provider on 127.0.0.1 that logs everybody in as whom they say they are. It is started as
//   node provider.js CERTIFICATE KEY
// and prints its issuer when it is ready. To be asked by login.js.
import { readFileSync } from "node:fs";
import https from "node:https";
import { Provider } from "oidc-provider";

const [certificate, key] = process.argv.slice(2);
const server = https.createServer({ cert: readFileSync(certificate), key: readFileSync(key) });

server.listen(0, "127.0.0.1", () => {
  const issuer = `https://127.0.0.1:${server.address().port}`;
  const provider = new Provider(issuer, {
    clients: ["kubernetes", "other"].map((id) => ({
      client_id: id,
      client_secret: "secret",
      redirect_uris: ["https://client.example/done"],
    })),
    claims: { openid: ["sub"], groups: ["groups"], email: ["email", "email_verified"] },
    conformIdTokenClaims: false,
    cookies: { keys: ["cookie"] },
    features: { devInteractions: { enabled: false } },
    findAccount: (_, id) => ({
      accountId: id,
      claims: () => ({
        sub: id,
        groups: ["devs", "ops"],
        email: `${id}@example.com`,
        email_verified: id !== "mallory",
      }),
    }),
    interactions: { url: (_, interaction) => `/login/${interaction.uid}` },
    pkce: { required: () => false },
    // Nobody is asked whether the client may see the claims.
    loadExistingGrant: async (context) => {
      const grant = new context.oidc.provider.Grant({
        clientId: context.oidc.client.clientId,
        accountId: context.oidc.session.accountId,
      });
      grant.addOIDCScope("openid groups email");
      await grant.save();
      return grant;
    },
  });
  const handle = provider.callback();
  server.on("request", async (request, response) => {
    if (!request.url.startsWith("/login/")) {
      return handle(request, response);
    }
    const { params } = await provider.interactionDetails(request, response);
    await provider.interactionFinished(request, response, {
      login: { accountId: params.login_hint },
    });
  });
  console.log(issuer);
});
