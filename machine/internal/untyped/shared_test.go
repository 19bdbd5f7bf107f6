package untyped_test

import (
	"io"
	"math/big"
	"testing"

	"github.com/stretchr/testify/assert"

	"paxon/machine/internal/imaging"
)

type account struct{ Balance int }

func TestTwoWaysToOneValueAreRefused(t *testing.T) {
	type bank struct {
		ByID   map[int]*account
		ByMail map[string]*account
		List   []account
		Last   *account
		Own    account
	}
	const says = "shares memory with"
	a, list, set, sum := &account{100}, []account{{1}, {2}}, map[int]bool{1: true}, big.NewInt(1)
	isRefused(t, bank{ByID: map[int]*account{7: a}, ByMail: map[string]*account{"ann": a}},
		says, "bank.ByID", "bank.ByMail", `msgpack:",immutable"`)
	isRefused(t, bank{ByID: map[int]*account{7: a}, Last: a}, says, "bank.ByID", "bank.Last")
	isRefused(t, bank{List: list, Last: &list[1]}, says, "bank.List", "bank.Last")
	isRefused(t, struct{ A, B map[int]bool }{set, set}, says)
	isRefused(t, in[[]map[int]bool]{[]map[int]bool{set, set}}, says)
	isRefused(t, struct{ A, B *big.Int }{sum, sum}, says)
	isRefused(t, struct {
		Whole *account
		Part  *int
	}{a, &a.Balance}, says)
	own := &bank{}
	own.Last = &own.Own
	assert.ErrorContains(t, imaging.OfStruct(own)(io.Discard), says)
	assert.ErrorContains(t, imaging.OfMap(map[int]*account{1: a, 2: a})(io.Discard), says)
}

func TestWhatNeverChangesMayBeShared(t *testing.T) {
	type plan struct {
		_      struct{} `msgpack:",immutable"`
		Limits map[string]int
	}
	type user struct {
		Referrer *account `msgpack:",immutable"`
		Plan     *plan
		Tags     []string
		Flag     *struct{}
	}
	type state struct {
		Users   map[string]user
		Opening map[int]*account `msgpack:",immutable"`
	}
	a := &account{100}
	u := user{a, &plan{Limits: map[string]int{"a": 1}}, []string{"new"}, &struct{}{}}
	comesBack(t, state{map[string]user{"ann": u, "bob": u}, map[int]*account{1: a, 2: a}})

	block := &[2]account{{1}, {2}}
	comesBack(t, struct{ A, B *account }{&block[0], &block[1]})

	type untagged struct{ Limits map[string]int }
	assert.Equal(t, written(t, imaging.OfMap(map[int]*untagged{1: {u.Plan.Limits}})),
		written(t, imaging.OfMap(map[int]*plan{1: u.Plan})), "the tag changes no byte")
}
