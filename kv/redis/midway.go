package redis

import (
	"errors"

	"paxon/kv"
)

// Some commands are several changes of the engine. The refusal of one change does not undo the others, so it
// must not become the answer to such a command (KR3).

// refusalOf returns the answer for an error that says that an operation has no effect, or else nil.
func refusalOf(err error) error {
	if _, ok := errors.AsType[replyError](err); ok {
		return err
	}
	if format, ok := errors.AsType[*kv.FormatError](err); ok {
		return replyError("ERR " + format.Error())
	}
	if large, ok := errors.AsType[*kv.TooLargeError](err); ok {
		return replyError("ERR " + large.Error())
	}
	return nil
}

// mayHaveEffect reports whether a change that has ended with err, which may be nil, may take effect.
func mayHaveEffect(err error) bool { return err == nil || refusalOf(err) == nil }

// midway returns the error of a command that may have changed something before err. Only the text of a
// refusal stays, so that the client gets UNKNOWN.
func midway(err error) error {
	if mayHaveEffect(err) {
		return err
	}
	return errors.New("the command has stopped midway: " + err.Error())
}
