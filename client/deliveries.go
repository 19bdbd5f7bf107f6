package client

import (
	"bytes"
	"context"
	"errors"
	"io"
	"iter"
	"net/http"
	"net/url"
	"strconv"

	"paxon/internal/envelope"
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
		read(ctx, c, from, follow, (*deliveryReader).next, yield)
	}
}

// DeliveryBatches is Deliveries for a reader of many messages. Each batch has the deliveries that have
// arrived, at least one, so the reader can flush its own output after each. Batches have nothing to do with
// instances. The slice and its payloads are valid only until the next batch.
func (c *Client) DeliveryBatches(
	ctx context.Context, from tob.Position, follow bool,
) iter.Seq2[[]Delivery, error] {
	return func(yield func([]Delivery, error) bool) {
		read(ctx, c, from, follow, (*deliveryReader).nextBatch, yield)
	}
}

// read requests deliveries, and yields the results of next.
func read[T any](
	ctx context.Context, c *Client, from tob.Position, follow bool,
	next func(*deliveryReader) (T, error), yield func(T, error) bool,
) {
	body, err := c.deliveries(ctx, from, follow)
	if err != nil {
		var none T
		yield(none, err)
		return
	}
	defer body.Close() //nolint:errcheck // It was only read.
	d := &deliveryReader{r: newReader(body, c.base)}
	for {
		some, err := next(d)
		if errors.Is(err, io.EOF) && !follow {
			return
		}
		if errors.Is(err, io.EOF) {
			err = &UnreachableError{c.base, io.ErrUnexpectedEOF}
		}
		if !yield(some, err) || err != nil {
			return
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
	batch  []Delivery
}

// next waits for a delivery. Its payload has memory of its own.
func (d *deliveryReader) next() (Delivery, error) {
	var m Delivery
	if n := d.parse(d.r.arrived(), &m); n > 0 {
		m.Payload = bytes.Clone(m.Payload)
		d.r.skip(n)
		return m, nil
	}
	return d.decode()
}

// nextBatch waits for a delivery, and adds those that have arrived behind it. Their payloads stay in the
// buffer.
func (d *deliveryReader) nextBatch() ([]Delivery, error) {
	m, err := d.decode()
	if err != nil {
		return nil, err
	}
	batch := d.batch[:0]
	batch = append(batch, m)
	arrived, read := d.r.arrived(), 0
	for {
		batch = append(batch, Delivery{})
		last := len(batch) - 1
		n := d.parse(arrived[read:], &batch[last])
		if n == 0 {
			d.r.skip(read)
			d.batch = batch[:last]
			return d.batch, nil
		}
		read += n
	}
}

// parse reads the delivery that b begins with into m, and returns its length. With 0, decode must read it.
func (d *deliveryReader) parse(b []byte, m *Delivery) (length int) {
	at, name, sequence, payload, length := envelope.ParseDelivery(b)
	if length == 0 || string(name) != d.name && d.rename(string(name)) != nil {
		return 0
	}
	m.Position, m.Client, m.Sequence, m.Payload = at, d.client, sequence, payload
	return length
}

// decode reads a delivery of any form, and waits until it is whole.
func (d *deliveryReader) decode() (Delivery, error) {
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
		if err := d.rename(name); err != nil {
			return Delivery{}, err
		}
	}
	m.Client = d.client
	return m, nil
}

func (d *deliveryReader) rename(name string) error {
	client, err := tob.ParseClient(name)
	if err != nil {
		return &AnswerError{d.r.url, err.Error(), "a client"}
	}
	d.name, d.client = name, client
	return nil
}
