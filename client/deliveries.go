package client

import (
	"context"
	"errors"
	"io"
	"iter"
	"net/http"
	"net/url"
	"strconv"

	"paxon/register"
	"paxon/tob"
)

// Delivery is a message that was TO-delivered, and its position.
type Delivery struct {
	Position tob.Position
	tob.Broadcast
}

// Next is the position from which to continue after this delivery.
func (d Delivery) Next() tob.Position {
	return tob.Position{Instance: d.Position.Instance, Offset: d.Position.Offset + 1}
}

// Deliveries yields the messages that the process delivers, in order, from a position on. The zero Position
// is the first. With follow it waits for more at the end, until ctx ends or the process stops. Otherwise it
// ends after the messages that are delivered now. The last element may be an error: an *UnreachableError, a
// *RefusedError (Code 410 if from is truncated) or an *AnswerError. A caller that continues after an error
// needs a Pin.
func (c *Client) Deliveries(
	ctx context.Context, from tob.Position, follow bool,
) iter.Seq2[Delivery, error] {
	return func(yield func(Delivery, error) bool) {
		body, err := c.deliveries(ctx, from, follow)
		if err != nil {
			yield(Delivery{}, err)
			return
		}
		defer body.Close() //nolint:errcheck // It was only read.
		d := &deliveryReader{r: newReader(body, c.base)}
		for {
			delivery, err := d.next()
			if errors.Is(err, io.EOF) && !follow {
				return
			}
			if errors.Is(err, io.EOF) {
				err = &UnreachableError{c.base, io.ErrUnexpectedEOF}
			}
			if !yield(delivery, err) || err != nil {
				return
			}
		}
	}
}

func (c *Client) deliveries(
	ctx context.Context, from tob.Position, follow bool,
) (io.ReadCloser, error) {
	if from.Instance == 0 {
		from = tob.Position{Instance: 1}
	}
	query := url.Values{"from": {from.String()}, "follow": {strconv.FormatBool(follow)}}
	response, err := c.Do(ctx, http.MethodGet, "/v1/deliveries?"+query.Encode(),
		http.Header{"Accept": {typeMsgpack}}, nil)
	if err != nil {
		return nil, err
	}
	return response.Body, nil
}

// deliveryReader reads deliveries. It parses the name of a client only when it changes, because deliveries of
// one client often come in a row.
type deliveryReader struct {
	r      *reader
	name   string
	client tob.Client
}

func (d *deliveryReader) next() (Delivery, error) {
	r := d.r
	r.array(5)
	var m Delivery
	m.Position.Instance, m.Position.Offset = register.Instance(r.uint64()), r.uint32()
	name := r.string()
	m.Sequence, m.Payload = r.uint64(), r.bytes()
	if r.err != nil {
		return Delivery{}, r.err
	}
	if name != d.name {
		client, err := tob.ParseClient(name)
		if err != nil {
			return Delivery{}, &AnswerError{r.url, err.Error(), "a client"}
		}
		d.name, d.client = name, client
	}
	m.Client = d.client
	return m, nil
}
