package redis

import "math"

// parseAdd returns the options of ZADD, and the scores and members after them.
func parseAdd(args [][]byte) (o flags, pairs [][]byte, err error) {
	for len(args) > 0 && o.set(args[0], "NX", "XX", "GT", "LT", "CH", "INCR") {
		args = args[1:]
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
func (o *flags) scoring(given float64) scoring {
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

func (c *call) zadd() error { return c.addMembers(false) }

// zincrBy is ZADD with INCR. As in Redis, an option in the place of the number is a syntax error.
func (c *call) zincrBy() error { return c.addMembers(true) }

func (c *call) addMembers(incr bool) error {
	o, pairs, err := parseAdd(c.args[1:])
	if err != nil {
		return err
	}
	o.incr = o.incr || incr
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
			return c.double(all[0].score)
		}
		return c.integer(count(all, func(r rescored) bool { return r.kind == put && (o.ch || !r.was) }))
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
		return c.integer(count(all, func(r rescored) bool { return r.kind == remove }))
	})
}

// double answers a number with a fraction, or null for NaN.
func (c *client) double(f float64) error {
	if math.IsNaN(f) {
		return c.null()
	}
	text := appendDouble(nil, f)
	if !c.resp3 {
		return c.bulk(text)
	}
	c.out = append(append(append(c.out, ','), text...), "\r\n"...)
	return nil
}
