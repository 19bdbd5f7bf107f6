package wire

import (
	"paxon/process"
	"paxon/register/proven"
)

// putProven is putByHand for the types of package proven.
func (s *sink) putProven(v any) bool {
	switch v := v.(type) {
	case proven.Accept:
		s.accept(v)
	case proven.Verify:
		s.array(5)
		s.uint(uint64(v.View))
		s.instance(v.Instance)
		s.text(string(v.Digest))
		s.bytes(v.Proposal)
		s.bytes(v.Signature)
	case proven.Accepted:
		s.array(5)
		s.uint(uint64(v.View))
		s.instance(v.Instance)
		s.text(string(v.Digest))
		s.bytes(v.Proposal)
		s.bool(v.Again)
	case proven.Copy:
		s.array(5)
		s.accept(v.Accept)
		s.text(string(v.Digest))
		s.vote(v.Vote)
		s.bytes(v.Value)
		s.bool(v.Again)
	default:
		return false
	}
	return true
}

func (s *sink) accept(m proven.Accept) {
	s.array(4)
	s.uint(uint64(m.View))
	s.instance(m.Instance)
	s.bytes(m.Value)
	s.bytes(m.Signature)
}

func (s *sink) vote(v proven.Vote) {
	s.array(4)
	s.instance(v.Instance)
	s.uint(uint64(v.View))
	s.text(string(v.Digest))
	putList(s, v.Proof, func(signed proven.Signed) {
		s.array(2)
		s.uint(uint64(signed.By))
		s.bytes(signed.Signature)
	})
}

// getProven is getByHand for the types of package proven.
func (s *source) getProven(zero any) (v any, ok bool) {
	switch zero.(type) {
	case proven.Accept:
		return s.accept(), true
	case proven.Verify:
		s.array(5)
		return proven.Verify{
			View: s.view(), Instance: s.instance(), Digest: s.digest(),
			Proposal: s.bytes(), Signature: s.bytes(),
		}, true
	case proven.Accepted:
		s.array(5)
		return proven.Accepted{
			View: s.view(), Instance: s.instance(), Digest: s.digest(), Proposal: s.bytes(), Again: s.bool(),
		}, true
	case proven.Copy:
		s.array(5)
		return proven.Copy{
			Accept: s.accept(), Digest: s.digest(), Vote: s.vote(), Value: s.bytes(), Again: s.bool(),
		}, true
	}
	return nil, false
}

func (s *source) view() process.View    { return process.View(s.uint()) }
func (s *source) digest() proven.Digest { return proven.Digest(s.text()) }

func (s *source) accept() proven.Accept {
	s.array(4)
	return proven.Accept{View: s.view(), Instance: s.instance(), Value: s.bytes(), Signature: s.bytes()}
}

func (s *source) vote() proven.Vote {
	s.array(4)
	return proven.Vote{
		Instance: s.instance(), View: s.view(), Digest: s.digest(),
		Proof: getList(s, func() proven.Signed {
			s.array(2)
			return proven.Signed{By: s.process(), Signature: s.bytes()}
		}),
	}
}
