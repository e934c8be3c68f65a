// Logs in at the provider and prints the ID token as an ExecCredential, as an exec plugin of kubectl
// does:
//   node login.js ISSUER USER CLIENT
import https from "node:https";

const [issuer, user, client] = process.argv.slice(2);
const redirect = "https://client.example/done";
const cookies = new Map();

/** Sends a request to the provider, which has a certificate that only the test knows. */
function send(method, url, headers = {}, body = "") {
  return new Promise((resolve, reject) => {
    const cookie = [...cookies].map(([name, value]) => `${name}=${value}`).join("; ");
    const request = https.request(
      url,
      { method, rejectUnauthorized: false, headers: { ...headers, cookie } },
      (response) => {
        for (const line of response.headers["set-cookie"] ?? []) {
          const [name, value] = line.split(";")[0].split("=");
          cookies.set(name, value);
        }
        let text = "";
        response.on("data", (chunk) => (text += chunk));
        response.on("end", () => resolve({ ...response, headers: response.headers, text }));
      },
    );
    request.on("error", reject);
    request.end(body);
  });
}

let location = `${issuer}/auth?${new URLSearchParams({
  client_id: client,
  response_type: "code",
  scope: "openid groups email",
  redirect_uri: redirect,
  login_hint: user,
})}`;
while (!location.startsWith(redirect)) {
  const response = await send("GET", location);
  if (!response.headers.location) {
    throw new Error(response.text);
  }
  location = new URL(response.headers.location, issuer).toString();
}
const answer = await send(
  "POST",
  `${issuer}/token`,
  {
    "content-type": "application/x-www-form-urlencoded",
    authorization: `Basic ${Buffer.from(`${client}:secret`).toString("base64")}`,
  },
  new URLSearchParams({
    grant_type: "authorization_code",
    code: new URL(location).searchParams.get("code"),
    redirect_uri: redirect,
  }).toString(),
);
const token = JSON.parse(answer.text).id_token;
console.log(
  JSON.stringify({
    apiVersion: "client.authentication.k8s.io/v1",
    kind: "ExecCredential",
    status: { token },
  }),
);
