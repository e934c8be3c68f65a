// Command apiserver starts kube-apiserver with an etcd of its own on 127.0.0.1, runs the command that its arguments are
// with KUBECONFIG set, and ends with it. It is what responses are recorded from. The variable APISERVER_FLAGS has
// further flags for kube-apiserver, separated by spaces; one of authorization replaces --authorization-mode=RBAC.
package main

import (
	"crypto/rand"
	"crypto/rsa"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"go.etcd.io/etcd/server/v3/embed"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/client-go/tools/clientcmd/api"
	"k8s.io/kubernetes/cmd/kube-apiserver/app"
)

const (
	token       = "administrator"
	startWithin = 2 * time.Minute
)

func main() {
	// The server derives the name of its own field manager from this.
	os.Args[0] = "kube-apiserver"
	if err := run(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(command []string) error {
	folder, err := os.MkdirTemp("", "apiserver")
	if err != nil {
		return err
	}
	defer os.RemoveAll(folder)
	etcd, err := startEtcd(filepath.Join(folder, "etcd"))
	if err != nil {
		return err
	}
	kubeconfig, err := startServer(folder, etcd)
	if err != nil {
		return err
	}
	client := exec.Command(command[0], command[1:]...)
	client.Env = append(os.Environ(), "KUBECONFIG="+kubeconfig)
	client.Stdout, client.Stderr = os.Stdout, os.Stderr
	return client.Run()
}

func startEtcd(folder string) (string, error) {
	port, err := freePort()
	if err != nil {
		return "", err
	}
	address := url.URL{Scheme: "http", Host: fmt.Sprintf("127.0.0.1:%d", port)}
	config := embed.NewConfig()
	config.Dir = folder
	config.LogLevel = "error"
	config.UnsafeNoFsync = true
	config.ListenClientUrls = []url.URL{address}
	config.AdvertiseClientUrls = config.ListenClientUrls
	config.ListenPeerUrls = []url.URL{{Scheme: "http", Host: "127.0.0.1:0"}}
	etcd, err := embed.StartEtcd(config)
	if err != nil {
		return "", err
	}
	select {
	case <-etcd.Server.ReadyNotify():
		return address.String(), nil
	case <-time.After(startWithin):
		return "", fmt.Errorf("etcd is not ready after %s", startWithin)
	}
}

// startServer returns the path of a kubeconfig file whose user is in system:masters.
func startServer(folder, etcd string) (string, error) {
	port, err := freePort()
	if err != nil {
		return "", err
	}
	key, tokens := filepath.Join(folder, "sa.key"), filepath.Join(folder, "tokens.csv")
	if err := writeKey(key); err != nil {
		return "", err
	}
	if err := os.WriteFile(tokens, []byte(token+",administrator,administrator,system:masters\n"), 0o600); err != nil {
		return "", err
	}
	command := app.NewAPIServerCommand()
	flags := strings.Fields(os.Getenv("APISERVER_FLAGS"))
	if !slices.ContainsFunc(flags, selectsAuthorizers) {
		flags = append(flags, "--authorization-mode=RBAC")
	}
	command.SetArgs(append(flags,
		"--etcd-servers="+etcd,
		"--bind-address=127.0.0.1",
		fmt.Sprintf("--secure-port=%d", port),
		"--cert-dir="+filepath.Join(folder, "certificates"),
		"--token-auth-file="+tokens,
		"--disable-admission-plugins=ServiceAccount",
		"--allow-privileged",
		"--service-cluster-ip-range=10.96.0.0/16",
		"--service-account-issuer=https://127.0.0.1",
		"--service-account-key-file="+key,
		"--service-account-signing-key-file="+key,
	))
	failed := make(chan error, 1)
	go func() { failed <- command.Execute() }()
	kubeconfig := filepath.Join(folder, "kubeconfig")
	config := api.NewConfig()
	config.Clusters["local"] = &api.Cluster{
		Server:               fmt.Sprintf("https://127.0.0.1:%d", port),
		CertificateAuthority: filepath.Join(folder, "certificates", "apiserver.crt"),
		TLSServerName:        "kubernetes.default",
	}
	config.AuthInfos["administrator"] = &api.AuthInfo{Token: token}
	config.Contexts["local"] = &api.Context{Cluster: "local", AuthInfo: "administrator"}
	config.CurrentContext = "local"
	if err := clientcmd.WriteToFile(*config, kubeconfig); err != nil {
		return "", err
	}
	return kubeconfig, awaitReady(kubeconfig, failed)
}

func selectsAuthorizers(flag string) bool {
	return strings.HasPrefix(flag, "--authorization-mode=") || strings.HasPrefix(flag, "--authorization-config=")
}

func awaitReady(kubeconfig string, failed <-chan error) error {
	deadline := time.After(startWithin)
	for {
		select {
		case err := <-failed:
			return fmt.Errorf("kube-apiserver ended: %w", err)
		case <-deadline:
			return fmt.Errorf("kube-apiserver is not ready after %s", startWithin)
		case <-time.After(100 * time.Millisecond):
		}
		if ready(kubeconfig) {
			return nil
		}
	}
}

// ready is false, too, while the certificate is not written yet.
func ready(kubeconfig string) bool {
	config, err := clientcmd.BuildConfigFromFlags("", kubeconfig)
	if err != nil {
		return false
	}
	client, err := rest.HTTPClientFor(config)
	if err != nil {
		return false
	}
	response, err := client.Get(config.Host + "/readyz")
	if err != nil {
		return false
	}
	response.Body.Close()
	return response.StatusCode == http.StatusOK
}

// freePort returns a port that was free a moment ago: kube-apiserver refuses 0.
func freePort() (int, error) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return 0, err
	}
	defer listener.Close()
	return listener.Addr().(*net.TCPAddr).Port, nil
}

func writeKey(file string) error {
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	if err != nil {
		return err
	}
	block := &pem.Block{Type: "RSA PRIVATE KEY", Bytes: x509.MarshalPKCS1PrivateKey(key)}
	return os.WriteFile(file, pem.EncodeToMemory(block), 0o600)
}
