// The connections of a kubelet, by the libraries of the kubelet: exec, attach and port-forward
// through a CRI streaming server on the loopback, WebSockets translated before it as kubelets from
// 1.36 on do, logs, and a page that tells what was asked. Containers are processes of this machine.
package main

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"flag"
	"fmt"
	"log"
	"math/big"
	"net"
	"net/http"
	"os"
	"time"
)

func main() {
	authority := flag.String("client-ca", "", "who signs the certificates of those who may connect")
	signer := flag.String("ca-key", "", "the key of that CA, which signs the serving certificate; self-signed without it")
	address := flag.String("address", "127.0.0.1", "the IP address in the serving certificate")
	websockets := flag.Bool("websockets", true, "whether WebSockets are understood, as from 1.36 on")
	flag.Parse()
	secured, err := secure(*authority, *signer, *address)
	if err != nil {
		log.Fatal(err)
	}
	if err := serve(secured, *websockets); err != nil {
		log.Fatal(err)
	}
}

func serve(secured *tls.Config, websockets bool) error {
	streams, err := newStreams()
	if err != nil {
		return err
	}
	pages := http.NewServeMux()
	pages.HandleFunc("/containerLogs/{namespace}/{pod}/{container}", logs)
	pages.HandleFunc("/exec/{namespace}/{pod}/{container}", streams.exec(websockets))
	pages.HandleFunc("/attach/{namespace}/{pod}/{container}", streams.attach(websockets))
	pages.HandleFunc("/portForward/{namespace}/{pod}", streams.portForward(websockets))
	pages.HandleFunc("/open", open)
	workload(pages)
	kubelet, err := tls.Listen("tcp", ":0", secured)
	if err != nil {
		return err
	}
	plain := http.NewServeMux()
	workload(plain)
	pod, err := net.Listen("tcp", ":0")
	if err != nil {
		return err
	}
	fmt.Printf("kubelet %d pod %d\n", port(kubelet), port(pod))
	failed := make(chan error)
	go func() { failed <- http.Serve(kubelet, pages) }()
	go func() { failed <- http.Serve(pod, plain) }()
	return <-failed
}

func port(listener net.Listener) int {
	return listener.Addr().(*net.TCPAddr).Port
}

// secure presents a serving certificate, and requires a client certificate from the cluster CA.
func secure(authority, signer, address string) (*tls.Config, error) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return nil, err
	}
	template := &x509.Certificate{
		SerialNumber: big.NewInt(1),
		Subject:      pkix.Name{CommonName: "system:node:test", Organization: []string{"system:nodes"}},
		NotBefore:    time.Now().Add(-time.Hour),
		NotAfter:     time.Now().Add(time.Hour),
		IPAddresses:  []net.IP{net.ParseIP(address)},
	}
	issuer := tls.Certificate{Leaf: template, PrivateKey: key}
	if signer != "" {
		if issuer, err = tls.LoadX509KeyPair(authority, signer); err != nil {
			return nil, err
		}
	}
	certificate, err := x509.CreateCertificate(rand.Reader, template, issuer.Leaf, &key.PublicKey, issuer.PrivateKey)
	if err != nil {
		return nil, err
	}
	pem, err := os.ReadFile(authority)
	if err != nil {
		return nil, err
	}
	clients := x509.NewCertPool()
	if !clients.AppendCertsFromPEM(pem) {
		return nil, fmt.Errorf("no certificate in %s", authority)
	}
	return &tls.Config{
		Certificates: []tls.Certificate{{Certificate: [][]byte{certificate}, PrivateKey: key}},
		ClientAuth:   tls.RequireAndVerifyClientCert,
		ClientCAs:    clients,
	}, nil
}
