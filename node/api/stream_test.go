package api

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"github.com/vmihailenco/msgpack/v5"
)

// message is a message of a stream.
func message(t testing.TB, sequence uint64, payload string) string {
	t.Helper()
	var b bytes.Buffer
	e := msgpack.NewEncoder(&b)
	require.NoError(t, e.EncodeArrayLen(2))
	require.NoError(t, e.EncodeUint(sequence))
	require.NoError(t, e.EncodeBytes([]byte(payload)))
	return b.String()
}

// reply is the answer to a message.
type reply struct {
	_msgpack         struct{} `msgpack:",as_array"` //nolint:unused // For the library.
	Sequence         uint64
	Status           string
	Instance, Offset uint64
}

func openStream(t testing.TB, url, client string, body io.Reader) io.ReadCloser {
	t.Helper()
	r, err := http.NewRequestWithContext(context.Background(), http.MethodPost, url+"/v1/stream", body)
	require.NoError(t, err)
	r.Header.Set("Paxon-Client", client)
	r.Header.Set("Paxon-Waits", "header")
	r.Header.Set("Content-Type", "application/msgpack")
	response, err := http.DefaultClient.Do(r)
	require.NoError(t, err)
	require.Equal(t, http.StatusOK, response.StatusCode)
	return response.Body
}

func TestAStreamIsAnsweredWhileItRuns(t *testing.T) {
	n := openNode(t)
	url := serve(t, n)
	in, out := io.Pipe()
	body := openStream(t, url, newClient(t, n), in)
	defer body.Close()
	answers := msgpack.NewDecoder(body)
	for i := uint64(1); i <= 3; i++ {
		_, err := io.WriteString(out, message(t, i, "x"))
		require.NoError(t, err)
		var a reply
		require.NoError(t, answers.Decode(&a), "the answer comes before the next message")
		require.Equal(t, reply{Sequence: i, Status: "delivered", Instance: i}, a)
	}
	require.NoError(t, out.Close())
	var none reply
	require.ErrorIs(t, answers.Decode(&none), io.EOF)
}

func TestAStreamIsAnsweredToTheEnd(t *testing.T) {
	n := openNode(t)
	url := serve(t, n)
	var all strings.Builder
	const count = 500
	for i := uint64(1); i <= count; i++ {
		all.WriteString(message(t, i, "x"))
	}
	all.WriteString(message(t, 1, "x"))
	all.WriteString(message(t, count+1, strings.Repeat("x", n.PayloadLimit()+1)))
	body := openStream(t, url, newClient(t, n), strings.NewReader(all.String()))
	defer body.Close()
	answers := msgpack.NewDecoder(body)
	var delivered uint64
	others := map[string]int{}
	for {
		var a reply
		err := answers.Decode(&a)
		if err == io.EOF { //nolint:errorlint // It is that very error at the end.
			break
		}
		require.NoError(t, err)
		if a.Status == "delivered" && a.Sequence == delivered+1 {
			delivered++
			continue
		}
		others[a.Status]++
	}
	require.EqualValues(t, count, delivered)
	require.Equal(t, 1, others["too large"])
	require.Equal(t, 2, others["too large"]+others["forgotten"]+others["delivered"],
		"the repeated message is answered too")
}

func TestGarbageEndsAStream(t *testing.T) {
	n := openNode(t)
	url := serve(t, n)
	client := newClient(t, n)
	for _, garbage := range []string{
		"\x00", "\x93\x01\x02\x03", "\x92\xa1x\xc4\x01x", "\x92\x01\xc0", "\x92\x01\xc6\xff\xff\xff\xff",
		"\x92\x01\xc4\x05x", "\xdd\xff\xff\xff\xff", "\x92\x01\xa1x\x92",
	} {
		body := openStream(t, url, client, strings.NewReader(garbage))
		answers, last := msgpack.NewDecoder(body), reply{}
		var err error
		for err == nil {
			err = answers.Decode(&last)
		}
		require.ErrorIs(t, err, io.EOF, "%q", garbage)
		require.Zero(t, last.Sequence)
		require.Contains(t, last.Status, "malformed: ")
		require.NoError(t, body.Close())
	}
}

func TestAStreamEndsWhenTheProcessCloses(t *testing.T) {
	n := openNode(t)
	url := serve(t, n)
	in, out := io.Pipe()
	defer out.Close()
	body := openStream(t, url, newClient(t, n), in)
	defer body.Close()
	require.NoError(t, n.Close())
	_, err := io.Copy(io.Discard, body)
	require.ErrorIs(t, err, io.ErrUnexpectedEOF, "it is not taken for a stream that was answered to its end")
}

func TestAStreamWhoseReaderIsGoneEnds(t *testing.T) {
	n := openNode(t)
	url := serve(t, n)
	in, out := io.Pipe()
	body := openStream(t, url, newClient(t, n), in)
	_, err := io.WriteString(out, message(t, 2, "it waits for message 1, for ever"))
	require.NoError(t, err)
	require.NoError(t, body.Close())
	_ = out.Close() // That the server ends is checked when the test does.
}

// Messages that arrive together are submitted together, as far as their forms and sequences allow.
func TestAStreamTakesMessagesOfEveryForm(t *testing.T) {
	n := openNode(t)
	body := openStream(t, serve(t, n), newClient(t, n), strings.NewReader(
		message(t, 1, "a")+message(t, 2, "")+
			message(t, 4, "d")+message(t, 3, "c")+ // Out of order.
			"\x92\x05\xa1e"+ // A string.
			"\xdc\x00\x02\xd0\x06\xc6\x00\x00\x00\x01f"+ // Long forms.
			"\x93\x07\xc4\x01g\xc4\x01s"+ // A signature.
			message(t, 8, xs(n.PayloadLimit()+1))+message(t, 8, "h")+message(t, 9, "\xff\r\n")))
	defer body.Close()
	var replies []reply
	answers := msgpack.NewDecoder(body)
	for range 10 {
		var a reply
		require.NoError(t, answers.Decode(&a))
		if a != (reply{Sequence: 8, Status: "too large"}) {
			replies = append(replies, a)
		}
	}
	require.ErrorIs(t, answers.Decode(new(reply)), io.EOF)
	require.Len(t, replies, 9)
	lines := json.NewDecoder(do(n, http.MethodGet, "/v1/deliveries?follow=false", "").Body)
	for i, payload := range []string{"a", "", "c", "d", "e", "f", "g", "h", "\xff\r\n"} {
		var d delivery
		require.NoError(t, lines.Decode(&d))
		require.Equal(t, payload, string(d.Payload))
		require.Equal(t, reply{
			Sequence: uint64(i + 1), Status: "delivered", Instance: d.Instance, Offset: uint64(d.Offset),
		}, replies[i])
	}
}

func TestAStreamReadsNoMoreMessagesThanItHasRoomFor(t *testing.T) {
	one := message(t, 7, "a")
	first, count, length := consecutive([]byte(one+message(t, 8, "b")+message(t, 9, "c")), 2, 1)
	require.Equal(t, []int{7, 2, 2 * len(one)}, []int{int(first), count, length})
}
