package main

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net/http"
	"os"
	"strings"
)

// A web is an HTTP client of one server: a member's JSON gateway, or a Kubernetes API server.
type web struct {
	client *http.Client
	server string
	token  string
}

func (l *load) connectWeb(endpoint string) error {
	transport := &http.Transport{DisableCompression: true, MaxIdleConnsPerHost: l.clients}
	w := &web{client: &http.Client{Transport: transport}, server: endpoint}
	scheme := "http://"
	if l.usesTLS() {
		config, err := l.tls.ClientConfig()
		if err != nil {
			return err
		}
		transport.TLSClientConfig, scheme = config, "https://"
	}
	if !strings.Contains(endpoint, "://") {
		w.server = scheme + endpoint
	}
	if l.tokenFile != "" {
		token, err := os.ReadFile(l.tokenFile)
		if err != nil {
			return err
		}
		w.token = strings.TrimSpace(string(token))
	}
	l.webs = append(l.webs, w)
	return nil
}

// open sends a JSON body, if any, and returns the body of a successful answer.
func (w *web) open(ctx context.Context, method, path, accept string, body []byte) (io.ReadCloser, error) {
	request, err := http.NewRequestWithContext(ctx, method, w.server+path, bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	request.Header.Set("Content-Type", "application/json")
	request.Header.Set("Accept", accept)
	if w.token != "" {
		request.Header.Set("Authorization", "Bearer "+w.token)
	}
	answer, err := w.client.Do(request)
	if err != nil {
		return nil, err
	}
	if answer.StatusCode/100 != 2 {
		defer answer.Body.Close()
		reason, _ := io.ReadAll(io.LimitReader(answer.Body, 500))
		return nil, fmt.Errorf("%s %s: %s: %q", method, path, answer.Status, reason)
	}
	return answer.Body, nil
}

// call discards the answer, and returns its length.
func (w *web) call(ctx context.Context, method, path, accept string, body []byte) (int64, error) {
	answer, err := w.open(ctx, method, path, accept, body)
	if err != nil {
		return 0, err
	}
	defer answer.Close()
	return io.Copy(io.Discard, answer)
}
