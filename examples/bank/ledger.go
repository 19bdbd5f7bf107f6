package main

import (
	"encoding/binary"
	"errors"

	"go.etcd.io/bbolt"
)

// The buckets of the database, and the keys in the second one.
const (
	accountsBucket = "accounts" // An account for each name.
	metaBucket     = "meta"

	markKey   = "mark"
	totalsKey = "totals"
)

func createBuckets(tx *bbolt.Tx) error {
	_, noAccounts := tx.CreateBucketIfNotExists([]byte(accountsBucket))
	_, noMeta := tx.CreateBucketIfNotExists([]byte(metaBucket))
	return errors.Join(noAccounts, noMeta)
}

// account is the state under one name. An unknown name has the zero account.
type account struct {
	Balance uint64 `json:"balance"`
	Frozen  bool   `json:"frozen"`
}

// accountBytes is the length of an encoded account.
const accountBytes = 9

func (a account) encode() []byte {
	frozen := byte(0)
	if a.Frozen {
		frozen = 1
	}
	return append(binary.BigEndian.AppendUint64(nil, a.Balance), frozen)
}

func decodeAccount(value []byte) account {
	return account{Balance: binary.BigEndian.Uint64(value), Frozen: value[8] == 1}
}

// totals lets a command check the limits of the bank without reading all accounts.
type totals struct {
	accounts uint64
	money    uint64 // The sum of all deposits, and so of all balances.
}

// ledger is the state within one transaction.
type ledger struct{ accounts, meta *bbolt.Bucket }

func ledgerOf(tx *bbolt.Tx) ledger {
	return ledger{accounts: tx.Bucket([]byte(accountsBucket)), meta: tx.Bucket([]byte(metaBucket))}
}

func (l ledger) has(name string) bool { return l.accounts.Get([]byte(name)) != nil }

func (l ledger) account(name string) account {
	value := l.accounts.Get([]byte(name))
	if value == nil {
		return account{}
	}
	return decodeAccount(value)
}

// setAccount encodes into new memory, because bbolt keeps a value until the commit.
func (l ledger) setAccount(name string, a account) error {
	return l.accounts.Put([]byte(name), a.encode())
}

func (l ledger) totals() totals {
	value := l.meta.Get([]byte(totalsKey))
	if value == nil {
		return totals{}
	}
	return totals{accounts: binary.BigEndian.Uint64(value), money: binary.BigEndian.Uint64(value[8:])}
}

// addToTotals counts new accounts and new money.
func (l ledger) addToTotals(accounts, money uint64) error {
	old := l.totals()
	value := binary.BigEndian.AppendUint64(nil, old.accounts+accounts)
	value = binary.BigEndian.AppendUint64(value, old.money+money)
	return l.meta.Put([]byte(totalsKey), value)
}
