package main

import (
	"encoding/json"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"time"
)

const (
	definitions = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"
	patience    = 30 * time.Second
)

// count makes names. Another run on the same server begins elsewhere.
var count atomic.Int64

func init() {
	count.Store(rand.Int64N(900_000))
}

// session sends the requests of one table.
type session struct {
	client *http.Client
	server string
	table  *table
	// group is the API group of the table's definitions. Without definitions each row gets a group of its own.
	group string
}

func newSession(client *http.Client, server string, table *table) (*session, error) {
	s := &session{client: client, server: server, table: table}
	if len(table.Definitions) == 0 {
		return s, nil
	}
	s.group = newGroup()
	names := namesOf(s.group)
	for _, definition := range table.Definitions {
		if _, err := s.prepare(request{Send: "POST " + definitions, Body: definition}, names); err != nil {
			return nil, err
		}
		objects := fmt.Sprintf(
			"GET /apis/{group}/%v/%v", at(definition, "/spec/versions/0/name"), at(definition, "/spec/names/plural"))
		if _, err := s.prepare(request{Send: objects, Until: map[string]any{"status": 200}}, names); err != nil {
			return nil, err
		}
	}
	return s, nil
}

// close deletes the table's definitions.
func (s *session) close() {
	if s.group != "" {
		s.deleteDefinitions(s.group)
	}
}

func newGroup() string {
	return fmt.Sprintf("group%06d.example.com", count.Add(1))
}

func (s *session) deleteDefinitions(group string) {
	all, _ := s.send(request{Send: "GET " + definitions}, placeholders{}, nil)
	items, _ := at(all.value(), "/items").([]any)
	for _, definition := range items {
		if strings.HasPrefix(fmt.Sprint(at(definition, "/spec/group")), group) {
			name := at(definition, "/metadata/name")
			_, _ = s.send(request{Send: fmt.Sprintf("DELETE %s/%v", definitions, name)}, placeholders{}, nil)
		}
	}
}

// placeholders are the values of names in braces.
type placeholders map[string]string

func namesOf(group string) placeholders {
	labels := strings.Split(group, ".")
	title := ""
	for _, label := range labels {
		title += strings.ToUpper(label[:1]) + label[1:]
	}
	slices.Reverse(labels)
	return placeholders{"group": group, "reversed": strings.Join(labels, "."), "title": title}
}

func (p placeholders) fill(text string) string {
	for name, value := range p {
		text = strings.ReplaceAll(text, "{"+name+"}", value)
	}
	return text
}

// responseTo returns the lines that describe the response to a row's request.
func (s *session) responseTo(row row) (string, error) {
	group := s.group
	if group == "" {
		group = newGroup()
		defer s.deleteDefinitions(group)
	}
	names := namesOf(group)
	names["ns"] = fmt.Sprintf("ns%06d", count.Add(1))
	namespace := map[string]any{"metadata": map[string]any{"name": names["ns"]}}
	defer s.send(request{Send: "DELETE /api/v1/namespaces/{ns}"}, names, nil)
	if _, err := s.prepare(request{Send: "POST /api/v1/namespaces", Body: namespace}, names); err != nil {
		return "", err
	}
	for _, given := range row.Given {
		response, err := s.prepare(given, names)
		if err != nil {
			return "", err
		}
		if version, ok := at(response.value(), "/metadata/resourceVersion").(string); ok {
			names["rv"] = version
		}
		if uid, ok := at(response.value(), "/metadata/uid").(string); ok {
			names["uid"] = uid
		}
	}
	response, err := s.send(row.request, names, row.During)
	for _, after := range row.After {
		_, _ = s.send(after, names, nil)
	}
	if err != nil {
		return "", err
	}
	return response.lines(row, names), nil
}

// prepare sends a request that has to succeed.
func (s *session) prepare(request request, names placeholders) (response, error) {
	response, err := s.send(request, names, nil)
	if err == nil && len(request.Until) == 0 && response.status >= 300 {
		err = fmt.Errorf("%s: %d %s", request.Send, response.status, response.body)
	}
	return response, err
}

// send repeats the request until the response has the values that it waits for.
func (s *session) send(request request, names placeholders, during []request) (response, error) {
	deadline := time.Now().Add(patience)
	for {
		response, err := s.sendOnce(request, names, during)
		if err != nil || response.has(request.Until, names) {
			return response, err
		}
		if time.Now().After(deadline) {
			return response, fmt.Errorf("%s: not %v but %d %s", request.Send, request.Until, response.status, response.body)
		}
		time.Sleep(50 * time.Millisecond)
	}
}

// sendOnce sends the requests of during when the response has begun: that of a watch ends later.
func (s *session) sendOnce(request request, names placeholders, during []request) (response, error) {
	content, err := request.content(s.table.Base)
	if err != nil {
		return response{}, err
	}
	method, path, _ := strings.Cut(names.fill(request.Send), " ")
	sent, err := http.NewRequest(method, s.server+path, strings.NewReader(names.fill(content)))
	if err != nil {
		return response{}, err
	}
	if content != "" {
		sent.Header.Set("Content-Type", "application/json")
	}
	for name, value := range request.With {
		sent.Header.Set(name, value)
	}
	received, err := s.client.Do(sent)
	if err != nil {
		return response{}, err
	}
	defer received.Body.Close()
	for _, other := range during {
		if _, err := s.prepare(other, names); err != nil {
			return response{}, err
		}
	}
	body, err := read(received.Body, request.Events)
	return response{strings.Contains(path, "watch="), received.StatusCode, received.Header, body}, err
}

// read returns the first events of a watch, fewer if it ends before. For 0 events it returns the whole body.
func read(body io.Reader, events int) ([]byte, error) {
	if events == 0 {
		return io.ReadAll(body)
	}
	var all []byte
	decoder := json.NewDecoder(body)
	for ; events > 0 && decoder.More(); events-- {
		var event json.RawMessage
		if err := decoder.Decode(&event); err != nil {
			return nil, err
		}
		all = append(all, event...)
	}
	return all, nil
}
