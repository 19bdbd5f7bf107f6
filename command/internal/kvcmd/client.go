package kvcmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"net/url"
	"os"
	"strings"
	"time"

	"github.com/gomodule/redigo/redis"
	"github.com/spf13/pflag"

	"paxon/command/internal/cli"
	"paxon/internal/lookup"
	"paxon/internal/redact"
	"paxon/node/secure"
)

// answerTime is how long an answer may take: longer than a process has for a command.
const answerTime = 12 * time.Second

// handshakeTime bounds the handshake of TLS.
const handshakeTime = 5 * time.Second

// client talks to one process. It does not retry: its callers do, and say so.
type client struct {
	address string
	options []redis.DialOption
	bare    bool       // It has neither TLS nor a password, so it connects without a word from the process.
	conn    redis.Conn // Nil before the first command.
}

// do sends a command. It connects first, unless the last connection still works.
func (c *client) do(ctx context.Context, command string, args ...any) (_ any, err error) {
	defer func() { err = late(ctx, err) }()
	if c.conn == nil || c.conn.Err() != nil {
		if c.conn, err = c.connect(ctx); err != nil {
			return nil, err
		}
		if err := c.greet(ctx); err != nil {
			return nil, err
		}
	}
	if err := lookup.Connected(ctx); err != nil {
		return nil, err
	}
	return redis.DoContext(c.conn, ctx, command, args...)
}

// late returns the error of ctx in place of a socket's time-out, if the deadline of ctx has passed. Package
// redis gives the socket that deadline, so either may notice it first.
func late(ctx context.Context, err error) error {
	deadline, limited := ctx.Deadline()
	if !limited || time.Now().Before(deadline) || !errors.Is(err, os.ErrDeadlineExceeded) {
		return err
	}
	<-ctx.Done()
	return ctx.Err()
}

// connect returns a connection that is ready for a command. The handshake of package redis ignores ctx, so
// the end of ctx closes the socket meanwhile.
func (c *client) connect(ctx context.Context) (redis.Conn, error) {
	keep := func() bool { return true }
	dial := func(ctx context.Context, network, address string) (net.Conn, error) {
		socket, err := lookup.Dial(ctx, network, address)
		if err == nil {
			keep = context.AfterFunc(ctx, func() { _ = socket.Close() }) // It has carried no command.
		}
		return socket, err
	}
	o := []redis.DialOption{
		redis.DialContextFunc(dial), redis.DialTLSHandshakeTimeout(handshakeTime),
		redis.DialReadTimeout(answerTime),
	}
	conn, err := redis.DialContext(ctx, "tcp", c.address, append(o, c.options...)...)
	if !keep() {
		return nil, context.Cause(ctx)
	}
	return conn, err
}

// greet waits for a first word of the process, so that a lookup.Round can leave one that is frozen.
func (c *client) greet(ctx context.Context) error {
	if !c.bare {
		return nil
	}
	return lookup.Harmless(ctx, func() error {
		_, err := redis.DoContext(c.conn, ctx, "PING")
		if _, refused := errors.AsType[redis.Error](err); refused {
			return nil // The command gets its own answer.
		}
		return err
	})
}

// ready reads a key, and drops the answer.
func (c *client) ready(ctx context.Context) error {
	_, err := c.do(ctx, "EXISTS", "paxon")
	return err
}

func (c *client) close() {
	if c.conn != nil {
		_ = c.conn.Close() // Each command has had its answer or its error.
	}
}

// Access has the flags with which a command gets into a store. The environment stands in for absent ones.
type Access struct {
	Password, PasswordFile string
	TLS                    bool
	Files                  secure.Files
}

// AddAccessFlags adds the flags to a command.
func AddAccessFlags(f *pflag.FlagSet, a *Access) {
	f.StringVar(&a.Password, "password", "",
		"`PASSWORD` of the store; other users of this machine can see flags (or PAXON_REQUIREPASS)")
	f.StringVar(&a.PasswordFile, "password-file", "",
		"`FILE` with the password (or PAXON_REQUIREPASS_FILE)")
	f.BoolVar(&a.TLS, "tls", false, "connect with TLS; --ca and --cert do so too")
	f.StringVar(&a.Files.CA, "ca", "", "`FILE` of the CA that has signed the store's certificate, "+
		"if the system does not trust it (or PAXON_CA)")
	f.StringVar(&a.Files.Cert, "cert", "", "`FILE` of a client certificate (or PAXON_CERT)")
	f.StringVar(&a.Files.Key, "key", "", "`FILE` of the private key of --cert (or PAXON_KEY)")
}

// At returns the access to the store at a URL of --to, and its HOST:PORT. The error is a *cli.UsageError.
func (a Access) At(to string) (_ Access, address string, err error) {
	u, err := url.Parse(to)
	if err != nil || u.Scheme != "redis" && u.Scheme != "rediss" || u.Port() == "" || u.User != nil {
		return a, "", cli.Usagef("--to: expected redis://HOST:PORT or rediss://HOST:PORT in each, " +
			"and a password by --password-file")
	}
	a.TLS = u.Scheme == "rediss"
	return a, u.Host, nil
}

// client makes one with the password and TLS. The error is a *cli.UsageError.
func (a Access) client(address string) (*client, error) {
	if shown := redact.Address(address); shown != address {
		return nil, cli.Usagef("--to %s: expected HOST:PORT, and the password by --password-file", shown)
	}
	password, err := a.password()
	if err != nil {
		return nil, err
	}
	// With a user's name, a store without passwords accepts any.
	o := []redis.DialOption{redis.DialUsername("default"), redis.DialPassword(password)}
	files := secure.Files{
		CA:   cmp.Or(a.Files.CA, os.Getenv("PAXON_CA")),
		Cert: cmp.Or(a.Files.Cert, os.Getenv("PAXON_CERT")),
		Key:  cmp.Or(a.Files.Key, os.Getenv("PAXON_KEY")),
	}
	secured := a.TLS || !files.IsZero()
	if secured {
		host, _, _ := net.SplitHostPort(address) // The dialer reports a malformed address.
		config, err := files.Client(cmp.Or(host, "localhost"), nil)
		if err != nil {
			return nil, &cli.UsageError{Err: err}
		}
		o = append(o, redis.DialUseTLS(true), redis.DialTLSConfig(config))
	}
	return &client{address: address, options: o, bare: !secured && password == ""}, nil
}

// request sends one command to the process at an address. The answer must be a list of texts.
func (a Access) request(ctx context.Context, address, command string, args ...any) ([]string, error) {
	client, err := a.client(address)
	if err != nil {
		return nil, err
	}
	defer client.close()
	return redis.Strings(client.do(ctx, command, args...))
}

// Ready returns nil if the process at an address serves a read, for which it needs a quorum.
func (a Access) Ready(ctx context.Context, address string) error {
	client, err := a.client(address)
	if err != nil {
		return err
	}
	defer client.close()
	return client.ready(ctx)
}

// password returns the password, which may be empty. Either flag overrides both variables.
func (a Access) password() (string, error) {
	source := "--password-file"
	switch {
	case a.Password != "" && a.PasswordFile != "":
		return "", cli.Usagef("--password and --password-file: expected only one of them")
	case a.Password == "" && a.PasswordFile == "":
		source = "PAXON_REQUIREPASS_FILE"
		a.Password, a.PasswordFile = os.Getenv("PAXON_REQUIREPASS"), os.Getenv(source)
	}
	if a.Password != "" || a.PasswordFile == "" {
		return a.Password, nil
	}
	password, err := secure.ReadSecret(a.PasswordFile)
	if err != nil {
		return "", cli.Usagef("%s: %w", source, err)
	}
	return password, nil
}

// advise names the flags that help against an error of a client. It returns other errors unchanged.
func advise(err error) error {
	for _, known := range [][2]string{
		{"NOAUTH", "see --password-file and PAXON_REQUIREPASS"},
		{"WRONGPASS", "see --password-file and PAXON_REQUIREPASS"},
		{"expects TLS", "see --tls and --ca"},
		{"x509:", "see --ca"},
		{"remote error: tls:", "see --cert and --key"},
		{"does not look like a TLS handshake", "expected no --tls and no --ca for a store without redisTLS"},
	} {
		if err != nil && strings.Contains(err.Error(), known[0]) {
			return fmt.Errorf("%s: %s", strings.TrimSuffix(err.Error(), "."), known[1])
		}
	}
	return err
}
