package main

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
)

// putThroughGateway puts over a kept HTTP/1.1 connection, as Patroni does.
func (c *client) putThroughGateway(ctx context.Context, key string) (int64, error) {
	request, err := json.Marshal(map[string][]byte{"key": []byte(key), "value": []byte(c.newValue())})
	if err != nil {
		return 0, err
	}
	body, err := c.webs[c.number%len(c.webs)].open(ctx, "POST", "/v3/kv/put", "application/json", request)
	if err != nil {
		return 0, err
	}
	defer body.Close()
	text, err := io.ReadAll(body)
	if err != nil {
		return 0, err
	}
	var answer struct {
		Header struct {
			Revision int64 `json:",string"`
		}
	}
	if json.Unmarshal(text, &answer) != nil || answer.Header.Revision == 0 {
		return 0, fmt.Errorf("the gateway's answer has no revision: %q", text)
	}
	return answer.Header.Revision, nil
}
