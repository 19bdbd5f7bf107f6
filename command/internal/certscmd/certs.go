package certscmd

import (
	"crypto/rand"
	"crypto/tls"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"paxon/command/internal/cli"
	"paxon/internal/tooling/output"
	"paxon/node/secure"
	"paxon/node/secure/credentials"
)

// firstClient is the client that gets a certificate along with a new CA.
const firstClient = "client"

// Run makes the certificates, and tells what it has written. It writes nothing if a file is in the way.
func Run(o Options, processes []string, out io.Writer) error {
	requests, err := o.requests(processes)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(o.Dir, 0o755); err != nil {
		return fmt.Errorf("%w: choose another --dir", err)
	}
	defer output.TakeTurn(o.Dir)() // Two runs at once would mix their keys and certificates.
	hasCA := o.existing("ca") != ""
	if !hasCA && len(o.Clients) == 0 {
		requests = append(requests, request{name: firstClient})
	}
	for _, r := range requests {
		if path := o.existing(r.name); path != "" && !o.Renew {
			return fmt.Errorf(
				"%s exists, so nothing was written: use --renew to replace it, or another --dir", path)
		}
	}
	var ring *keyring
	if o.Signing {
		if ring, err = openKeyring(credentials.Dir(o.Dir)); err != nil {
			return err
		}
	}
	if !hasCA {
		if err := o.makeCA(out); err != nil {
			return err
		}
	}
	ca, err := secure.OpenAuthority(o.Files("ca"))
	if err != nil {
		return fmt.Errorf("the CA in %s: %w", o.Dir, err)
	}
	until := slices.MinFunc([]time.Time{time.Now().AddDate(0, 0, o.Days), ca.Expiry()}, time.Time.Compare)
	for _, r := range requests {
		if err = o.issue(ca, r, until, out); err == nil && o.Signing {
			err = ring.add(r, out)
		}
		if err != nil {
			return err
		}
	}
	if first := requests[0]; first.process != 0 && !o.Renew {
		o.advise(first.name, out)
	}
	return nil
}

// advise shows the lines for the configuration of a process.
func (o Options) advise(name string, out io.Writer) {
	cert, key := o.Files(name)
	root, _ := o.Files("ca")
	cli.Say(out, "\nIn the configuration of %s, and likewise of each process:\n\n"+
		"  tls: {cert: %q, key: %q, ca: %q}\n", name, cert, key, root)
	if dir := credentials.Dir(o.Dir); o.Signing {
		cli.Say(out, "  keys: {private: %q, public: %q}\n", dir.Private(name), dir.Public())
	}
}

func (o Options) makeCA(out io.Writer) error {
	until := time.Now().AddDate(0, 0, caDays)
	// The random part tells an old and a new CA apart, in messages and for OpenSSL.
	_, issued, err := secure.NewAuthority("Paxon test CA "+rand.Text()[:8], until)
	if err != nil {
		return err
	}
	return o.save("ca", issued, "the CA, whose key no process needs", until, out)
}

func (o Options) issue(ca *secure.Authority, r request, until time.Time, out io.Writer) (err error) {
	var issued secure.Issued
	what := "a client"
	if r.process == 0 {
		issued, err = ca.Client(r.name, until)
	} else {
		hosts := o.hosts(r)
		what = fmt.Sprintf("%v at %s", secure.ProcessName(o.Cluster, r.process), strings.Join(hosts, " "))
		issued, err = ca.Process(o.Cluster, r.process, hosts, until)
	}
	if err != nil {
		return err
	}
	return o.save(r.name, issued, what, until, out)
}

// hosts returns those that are given, or else those of the certificate that is renewed. It adds loopback.
func (o Options) hosts(r request) []string {
	hosts := slices.Clone(r.hosts)
	if old, err := tls.LoadX509KeyPair(o.Files(r.name)); err == nil && hosts == nil {
		hosts = old.Leaf.DNSNames
		for _, ip := range old.Leaf.IPAddresses {
			hosts = append(hosts, ip.String())
		}
	}
	for _, local := range []string{"localhost", "127.0.0.1", "::1"} {
		if !slices.Contains(hosts, local) {
			hosts = append(hosts, local)
		}
	}
	return hosts
}

// Files returns the paths of a certificate and its key.
func (o Options) Files(name string) (cert, key string) {
	return filepath.Join(o.Dir, name+".crt"), filepath.Join(o.Dir, name+".key")
}

// existing returns one of the two files that exists, or an empty string.
func (o Options) existing(name string) string {
	cert, key := o.Files(name)
	for _, path := range []string{cert, key} {
		if _, err := os.Lstat(path); err == nil {
			return path
		}
	}
	return ""
}

// readable is the mode of certificates and public keys, which the processes of other users read.
const readable = 0o644

func (o Options) save(name string, issued secure.Issued, what string, until time.Time, out io.Writer) error {
	cert, key := o.Files(name)
	fresh := !o.Renew || name == "ca"
	if err := output.WriteAll(map[string]output.Content{
		key:  {Bytes: issued.Key, Mode: output.Private, Exact: true, New: fresh},
		cert: {Bytes: issued.Cert, Mode: readable, Exact: true, New: fresh},
	}); err != nil {
		return err
	}
	_, err := fmt.Fprintf(out, "%s, %s: until %s, %s\n",
		cert, filepath.Base(key), until.Format(time.DateOnly), what)
	return err
}
