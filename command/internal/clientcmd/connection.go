package clientcmd

import (
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"paxon/client"
	"paxon/command/internal/cli"
	"paxon/internal/redact"
	"paxon/node/secure"
	"paxon/tob"
)

// DefaultURL is where a process of an example has its API.
const DefaultURL = "http://127.0.0.1:7201"

// Fallback is a usage of --to, for commands that need only one process.
const Fallback = "may be repeated, in case that one does not answer"

// Connection has the flags with which a command reaches the HTTP API of processes. A flag that is not given
// is read from the environment: PAXON_TOKEN_FILE stands for --token-file, and so on.
type Connection struct {
	flags   *pflag.FlagSet
	to      []string
	cluster string      // That of the flag, or the one that a key signs for.
	pin     *client.Pin // Nil before pinned.
}

// AddFlags adds the flags to a command. Several says what it does with more than one --to.
func (c *Connection) AddFlags(f *pflag.FlagSet, several string) {
	if c.flags != nil {
		panic("clientcmd: a Connection heeds only one set of flags: share that set by AddFlagSet")
	}
	c.flags = f
	f.StringArrayVar(&c.to, "to", []string{DefaultURL},
		"`URL` of the HTTP API of a process; "+several+" (or PAXON_TO, with commas)")
	for _, flag := range [][2]string{
		{"token", "bearer `TOKEN` for the API; other users of this machine can see flags"},
		{"token-file", "`FILE` whose first line that is no comment is the token"},
		{"ca", "`FILE` of the CA that has signed the API's certificate, if the system does not trust it"},
		{"cert", "`FILE` of a client certificate"},
		{"key", "`FILE` of the private key of --cert"},
	} {
		f.String(flag[0], "", flag[1]+" (or "+variable(flag[0])+")")
	}
}

// variable returns the environment variable of a flag.
func variable(flag string) string {
	return "PAXON_" + strings.ToUpper(strings.ReplaceAll(flag, "-", "_"))
}

// value returns a flag, or else its variable.
func (c *Connection) value(flag string) string {
	if c.flags.Changed(flag) {
		return c.flags.Lookup(flag).Value.String()
	}
	return os.Getenv(variable(flag))
}

// wrong returns a mistake, and names the flag or the variable that has it.
func (c *Connection) wrong(flag string, err error) error {
	source := "--" + flag
	if !c.flags.Changed(flag) && c.value(flag) != "" {
		source = variable(flag)
	}
	return cli.Usagef("%s: %w", source, err)
}

// Clients returns a client for each process of --to, at least one. The error is a *cli.UsageError.
func (c *Connection) Clients() ([]*client.Client, error) {
	token, err := c.token()
	if err != nil {
		return nil, err
	}
	files := secure.Files{CA: c.value("ca"), Cert: c.value("cert"), Key: c.value("key")}
	addresses, err := c.addresses(!files.IsZero())
	if err != nil {
		return nil, err
	}
	var all []*client.Client
	for _, address := range addresses {
		options := client.Options{Token: token}
		if u, malformed := url.Parse(address); malformed == nil && !files.IsZero() {
			options.TLS, err = files.Client(u.Hostname(), nil)
		}
		if file, ok := errors.AsType[*secure.FileError](err); ok {
			return nil, c.wrong(file.Key, &secure.FileError{Came: file.Came, Expected: file.Expected})
		}
		one, err := client.NewWith(address, options)
		if errors.Is(err, client.ErrToken) {
			return nil, c.wrong("token", err)
		}
		if err != nil {
			return nil, c.wrong("to", err)
		}
		all = append(all, one)
	}
	return all, nil
}

// addresses returns the URLs of the processes. Commas or spaces separate several in one value. The error is
// a *cli.UsageError.
func (c *Connection) addresses(secured bool) ([]string, error) {
	given := c.flags.Changed("to")
	text := os.Getenv(variable("to"))
	if given {
		text = strings.Join(c.to, ",")
	}
	all := strings.Fields(strings.ReplaceAll(text, ",", " "))
	switch {
	case slices.ContainsFunc(all, endsPassword):
		return nil, c.wrong("to", fmt.Errorf("%q: expected a URL such as http://USER:PASSWORD@HOST:PORT, "+
			"with %%2C for a comma in the password and %%20 for a space", redact.Address(text)))
	case len(all) > 0:
		return all, nil
	case given:
		return []string{text}, nil // It is rejected as an address.
	case secured:
		return []string{strings.Replace(DefaultURL, "http", "https", 1)}, nil
	}
	return []string{DefaultURL}, nil
}

// endsPassword reports whether a word is no URL, and may have the end of a password. The words before it may
// then have the rest of that password, so none of them can be quoted alone.
func endsPassword(word string) bool {
	return strings.Contains(word, "@") && !strings.Contains(word, "://")
}

// token returns the token, which may be empty. Either flag overrides both variables.
func (c *Connection) token() (string, error) {
	token, path := c.value("token"), c.value("token-file")
	switch flag, fileFlag := c.flags.Changed("token"), c.flags.Changed("token-file"); {
	case flag && !fileFlag:
		path = ""
	case fileFlag && !flag:
		token = ""
	}
	if path == "" {
		return strings.TrimSpace(token), nil
	}
	if token != "" {
		return "", c.wrong("token-file", errors.New("a token is given too: expected only one of them"))
	}
	token, err := secure.ReadSecret(path)
	if err != nil {
		return "", c.wrong("token-file", err)
	}
	return token, nil
}

// Advise names the flags that help against an error about credentials. It returns other errors unchanged.
func Advise(err error) error {
	refused, _ := errors.AsType[*client.RefusedError](err)
	failed, _ := errors.AsType[*client.TLSError](err)
	switch {
	case refused != nil && refused.Code == http.StatusUnauthorized:
		return fmt.Errorf("%w: see --token-file and PAXON_TOKEN", err)
	case refused != nil && refused.Status == "certificate required":
		return fmt.Errorf("%w: see --cert and --key", err)
	case refused != nil && refused.Status == tob.Unsigned.String():
		return fmt.Errorf("%w: see --signing-key and --public-keys", err)
	case failed != nil && failed.UnknownCA():
		return fmt.Errorf("%w: see --ca", err)
	}
	return err
}
