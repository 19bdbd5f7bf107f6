package backupcmd

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"paxon/client"
	"paxon/command/internal/cli"
	"paxon/command/internal/clientcmd"
	"paxon/command/internal/kvcmd"
	"paxon/node/backup"
)

// silence is how long a process may send nothing, beyond its wait for a quorum.
const silence = 20 * time.Second

// source is a running process that gives backups.
type source struct {
	name string
	open func(ctx context.Context) (io.ReadCloser, error)
}

// sources returns the processes of --to. The error is a *cli.UsageError.
func (b *Backup) sources() (all []source, err error) {
	addresses, files := b.Connection.Given()
	if i := slices.IndexFunc(addresses, func(a string) bool { return !strings.Contains(a, "://") }); i >= 0 {
		return nil, cli.Usagef("--to %s: expected http://%[1]s for a broadcast cluster, or redis://%[1]s "+
			"for a store", addresses[i])
	}
	if !strings.HasPrefix(addresses[0], "redis") {
		clients, err := b.Connection.Clients()
		for _, c := range clients {
			all = append(all, b.overHTTP(c))
		}
		return all, err
	}
	if b.Stale {
		return nil, cli.Usagef("--stale with a store: without a quorum, stop the process and use --dir")
	}
	for _, address := range addresses {
		access := kvcmd.Access{Password: b.Password, PasswordFile: b.PasswordFile, Files: files}
		s, err := overRedis(address, access)
		if err != nil {
			return nil, err
		}
		all = append(all, s)
	}
	return all, nil
}

// copy copies a backup and verifies it. Begun says whether out has got a part.
func (s source) copy(
	ctx context.Context, out io.Writer, patience time.Duration,
) (summary backup.Summary, begun bool, err error) {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	silent := fmt.Errorf("%s has sent nothing for %v", s.name, patience)
	timer := time.AfterFunc(patience, func() { cancel(silent) })
	defer timer.Stop()
	body, err := s.open(ctx)
	if err != nil {
		return summary, false, cmp.Or(context.Cause(ctx), err)
	}
	defer body.Close() //nolint:errcheck // It was only read.
	verify, whole, err := recognize(ctx, watched{body, timer, patience})
	if begun = err == nil; begun {
		summary, err = verify(ctx, io.TeeReader(whole, out))
	}
	if _, cut := errors.AsType[*backup.InvalidError](err); cut {
		err = fmt.Errorf("%s has sent no whole backup: see its log, and try again: %w",
			s.name, errors.Unwrap(err))
	}
	if err != nil {
		err = cmp.Or(context.Cause(ctx), err)
	}
	return summary, begun, err
}

// verifier reads a whole backup.
type verifier func(context.Context, io.Reader) (backup.Summary, error)

// recognize tells the backup of a state machine from the others by its beginning. Whole yields all of r.
func recognize(ctx context.Context, r io.Reader) (verify verifier, whole io.Reader, err error) {
	var begun bytes.Buffer
	_, _, err = backup.Peek(ctx, io.TeeReader(r, &begun))
	if whole = io.MultiReader(&begun, r); errors.Is(err, backup.ErrImage) {
		return backup.VerifyImage, whole, nil
	}
	return backup.Verify, whole, err
}

// watched is a reader whose timer runs during each Read. A slow consumer does not count.
type watched struct {
	io.Reader
	timer    *time.Timer
	patience time.Duration
}

func (w watched) Read(p []byte) (int, error) {
	w.timer.Reset(w.patience)
	defer w.timer.Stop()
	return w.Reader.Read(p)
}

func (b *Backup) overHTTP(c *client.Client) source {
	query := url.Values{"stale": {strconv.FormatBool(b.Stale)}, "timeout": {b.Timeout.String()}}
	return source{c.BaseURL(), func(ctx context.Context) (io.ReadCloser, error) {
		response, err := c.Do(ctx, http.MethodGet, "/v1/backup?"+query.Encode(), nil, nil)
		if refused, ok := errors.AsType[*client.RefusedError](err); ok && refused.Status == "no quorum" {
			return nil, fmt.Errorf("%w: see --timeout and --stale", err)
		} else if err != nil {
			return nil, clientcmd.Advise(err)
		}
		return response.Body, nil
	}}
}

func overRedis(address string, access kvcmd.Access) (source, error) {
	u, err := url.Parse(address)
	if err != nil || u.Scheme != "redis" && u.Scheme != "rediss" || u.Port() == "" || u.User != nil {
		return source{}, cli.Usagef("--to: expected redis://HOST:PORT or rediss://HOST:PORT in each, " +
			"and a password by --password-file")
	}
	access.TLS = u.Scheme == "rediss"
	return source{u.Host, func(ctx context.Context) (io.ReadCloser, error) {
		return access.OpenBackup(ctx, u.Host)
	}}, nil
}
