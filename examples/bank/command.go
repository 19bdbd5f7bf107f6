package main

import (
	"errors"
	"slices"
	"strconv"
	"strings"
)

// The limits are the same at all replicas. A build that changes one needs a higher machine.Config.Version.
const (
	maxCommandBytes = 1 << 10
	// maxNameBytes fits the one byte that an image has for it. Bbolt refuses a key above 32 KiB, and an empty
	// one. That error would stop every replica.
	maxNameBytes = 255
	maxAccounts  = 10_000_000
	// maxMoney bounds the sum of all balances, so no balance overflows. A number in JSON is exact up to here.
	maxMoney = 1<<53 - 1
)

// The results of commands that have no effect. Replicas compare results, so new words need a new version too.
const (
	invalid = "invalid: expected open NAME, deposit NAME AMOUNT, transfer FROM TO AMOUNT, balance NAME, " +
		"freeze NAME or thaw NAME"
	badName      = "invalid: expected names of 1 to 255 bytes, and single spaces between the words"
	badAmount    = "invalid: expected a whole amount from 1 to 9007199254740991"
	exists       = "refused: the account exists"
	unknown      = "refused: no such account: open it first"
	frozen       = "refused: the account is frozen: thaw it first"
	tooPoor      = "refused: the balance is below the amount"
	tooMany      = "refused: the bank has its limit of 10,000,000 accounts"
	tooMuchMoney = "refused: all balances together would exceed 9007199254740991"
)

// execute applies a command to a ledger. The result is the balance of the first account, or a refusal. Each
// refusal comes before the first write. An error is one of the database, and never the fault of a command.
func execute(l ledger, command []byte) (result string, err error) {
	if len(command) > maxCommandBytes {
		return invalid, nil
	}
	words := strings.Split(string(command), " ")
	verb, args := words[0], words[1:]
	if slices.ContainsFunc(args, func(word string) bool { return word == "" || len(word) > maxNameBytes }) {
		return badName, nil
	}
	switch {
	case verb == "open" && len(args) == 1:
		return open(l, args[0])
	case verb == "deposit" && len(args) == 2:
		return deposit(l, args[0], amountOf(args[1]))
	case verb == "transfer" && len(args) == 3:
		return transfer(l, args[0], args[1], amountOf(args[2]))
	case verb == "balance" && len(args) == 1:
		return balance(l, args[0]), nil
	case (verb == "freeze" || verb == "thaw") && len(args) == 1:
		return setFrozen(l, args[0], verb == "freeze")
	}
	return invalid, nil
}

// amountOf returns 0 for a word that is no valid amount.
func amountOf(word string) uint64 {
	amount, err := strconv.ParseUint(word, 10, 64)
	if err != nil || amount > maxMoney {
		return 0
	}
	return amount
}

func open(l ledger, name string) (string, error) {
	switch {
	case l.has(name):
		return exists, nil
	case l.totals().accounts >= maxAccounts:
		return tooMany, nil
	}
	err := errors.Join(l.setAccount(name, account{}), l.addToTotals(1, 0))
	return balance(l, name), err
}

func deposit(l ledger, name string, amount uint64) (string, error) {
	switch {
	case amount == 0:
		return badAmount, nil
	case !l.has(name):
		return unknown, nil
	case amount > maxMoney-l.totals().money:
		return tooMuchMoney, nil
	}
	err := errors.Join(credit(l, name, amount), l.addToTotals(0, amount))
	return balance(l, name), err
}

func transfer(l ledger, from, to string, amount uint64) (string, error) {
	payer := l.account(from)
	switch {
	case amount == 0:
		return badAmount, nil
	case !l.has(from) || !l.has(to):
		return unknown, nil
	case payer.Frozen:
		return frozen, nil
	case payer.Balance < amount:
		return tooPoor, nil
	}
	payer.Balance -= amount
	if err := l.setAccount(from, payer); err != nil {
		return "", err
	}
	err := credit(l, to, amount) // It reads the payee only now, because that may be the payer.
	return balance(l, from), err
}

func credit(l ledger, name string, amount uint64) error {
	a := l.account(name)
	a.Balance += amount
	return l.setAccount(name, a)
}

func setFrozen(l ledger, name string, to bool) (string, error) {
	if !l.has(name) {
		return unknown, nil
	}
	a := l.account(name)
	a.Frozen = to
	return balance(l, name), l.setAccount(name, a)
}

func balance(l ledger, name string) string {
	if !l.has(name) {
		return unknown
	}
	return strconv.FormatUint(l.account(name).Balance, 10)
}
