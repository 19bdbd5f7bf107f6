package clientcmd

import (
	"errors"
	"strings"

	"github.com/spf13/pflag"

	"paxon/client"
	"paxon/command/internal/cli"
	"paxon/command/internal/kvcmd"
)

// Ports is a Connection whose --to has either APIs, or the ports at which a store serves its clients.
type Ports struct {
	Connection
}

// Store is one process of a store, at its port for clients.
type Store struct {
	kvcmd.Access
	URL, Address string
}

// AddFlags adds those of a Connection, and the password of a store.
func (p *Ports) AddFlags(f *pflag.FlagSet, several string) {
	p.Connection.AddFlags(f, several)
	AddPasswordFlags(f, new(string), new(string))
}

// AddPasswordFlags adds the flags of a command whose --to may be the port of a store.
func AddPasswordFlags(f *pflag.FlagSet, password, file *string) {
	f.StringVar(password, "password", "",
		"`PASSWORD` of a store; other users of this machine can see flags (or PAXON_REQUIREPASS)")
	f.StringVar(file, "password-file", "", "`FILE` with the password of a store (or PAXON_REQUIREPASS_FILE)")
}

// Open returns the processes of --to. One of the two lists is empty. The error is a *cli.UsageError.
func (p *Ports) Open() (apis []*client.Client, stores []Store, err error) {
	urls, files, err := p.Given()
	if err != nil {
		return nil, nil, err
	}
	if !strings.HasPrefix(urls[0], "redis://") && !strings.HasPrefix(urls[0], "rediss://") {
		const with = "an HTTP address: expected --token-file, or --to redis://HOST:PORT"
		if err := p.refuse("password", with); err != nil {
			return nil, nil, err
		}
		apis, err = p.Clients()
		return apis, nil, err
	}
	if err := p.refuse("token", "the port of a store: expected --password-file"); err != nil {
		return nil, nil, err
	}
	access := kvcmd.Access{Password: p.flag("password"), PasswordFile: p.flag("password-file"), Files: files}
	for _, url := range urls {
		s := Store{URL: url}
		if s.Access, s.Address, err = access.At(url); err != nil {
			return nil, nil, err
		}
		stores = append(stores, s)
	}
	return nil, stores, nil
}

// OnlyOne returns a *cli.UsageError if --to has several processes. It names the one that is expected.
func OnlyOne(count int, expected string) error {
	if count > 1 {
		return cli.Usagef("%d addresses in --to or PAXON_TO: expected --to with that of %s", count, expected)
	}
	return nil
}

// refuse returns a mistake if a flag gives a kind of secret, itself or by its file.
func (p *Ports) refuse(kind, with string) error {
	for _, name := range []string{kind, kind + "-file"} {
		if p.flag(name) != "" {
			return p.wrong(name, errors.New("a "+kind+" with "+with))
		}
	}
	return nil
}

func (p *Ports) flag(name string) string { return p.flags.Lookup(name).Value.String() }
