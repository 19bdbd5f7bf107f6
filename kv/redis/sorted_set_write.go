package redis

import (
	"math"
	"strings"
)

// addOptions are the options of ZADD.
type addOptions struct{ nx, xx, gt, lt, ch, incr bool }

// parseAdd returns the options, and the scores and members after them.
func parseAdd(args [][]byte) (o addOptions, pairs [][]byte, err error) {
	for ; len(args) > 0; args = args[1:] {
		flag := map[string]*bool{
			"NX": &o.nx, "XX": &o.xx, "GT": &o.gt, "LT": &o.lt, "CH": &o.ch, "INCR": &o.incr,
		}[strings.ToUpper(string(args[0]))]
		if flag == nil {
			break
		}
		*flag = true
	}
	switch {
	case len(args) == 0 || len(args)%2 != 0:
		return o, nil, errSyntax
	case o.nx && o.xx:
		return o, nil, errAddOptions
	case o.gt && (o.lt || o.nx) || o.lt && o.nx:
		return o, nil, errAddCompare
	case o.incr && len(args) > 2:
		return o, nil, errAddIncr
	}
	return o, args, nil
}

// scoring returns what ZADD does with a member.
func (o addOptions) scoring(given float64) scoring {
	return func(was float64, is bool) (editKind, float64, error) {
		score := given
		if o.incr && is {
			score += was
		}
		switch {
		case math.IsNaN(score):
			return keep, 0, errNaN
		case is && (o.nx || o.gt && score <= was || o.lt && score >= was), !is && o.xx:
			return keep, math.NaN(), nil // Not even the score is an answer.
		case is && score == was:
			return keep, score, nil
		}
		return put, score, nil
	}
}

func (c *call) zadd() error {
	o, pairs, err := parseAdd(c.args[1:])
	if err != nil {
		return err
	}
	return c.addMembers(o, pairs)
}

// zincrBy is ZADD with INCR. As in Redis, an option in the place of the number is a syntax error.
func (c *call) zincrBy() error {
	_, pairs, err := parseAdd(c.args[1:])
	if err != nil {
		return err
	}
	return c.addMembers(addOptions{incr: true}, pairs)
}

func (c *call) addMembers(o addOptions, pairs [][]byte) error {
	members, scores := make([][]byte, len(pairs)/2), make([]float64, len(pairs)/2)
	for i := range members {
		var ok bool
		if scores[i], ok = parseScore(pairs[2*i]); !ok {
			return errFloat
		}
		members[i] = pairs[2*i+1]
	}
	at := func(i int) scoring { return o.scoring(scores[i]) }
	return c.rescore(members, at, func(all []rescored) error {
		if o.incr {
			return c.scoreOrNull(all[0].score, !math.IsNaN(all[0].score))
		}
		n := int64(0)
		for _, r := range all {
			if r.kind == put && (o.ch || !r.was) {
				n++
			}
		}
		return c.integer(n)
	})
}

func (c *call) zrem() error {
	return c.rescore(c.args[1:], func(int) scoring {
		return func(_ float64, is bool) (editKind, float64, error) {
			if is {
				return remove, 0, nil
			}
			return keep, 0, nil
		}
	}, func(all []rescored) error {
		n := int64(0)
		for _, r := range all {
			if r.kind == remove {
				n++
			}
		}
		return c.integer(n)
	})
}

// double answers a number with a fraction.
func (c *client) double(f float64) error {
	text := appendDouble(nil, f)
	if !c.resp3 {
		return c.bulk(text)
	}
	c.out = append(append(append(c.out, ','), text...), "\r\n"...)
	return nil
}

func (c *client) scoreOrNull(score float64, is bool) error {
	if !is {
		return c.null()
	}
	return c.double(score)
}
