package certscmd

import (
	"net"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"paxon/command/internal/cli"
	"paxon/process"
)

// caDays is how long a new CA is valid.
const caDays = 3650

// Options are the flags of the command.
type Options struct {
	Cluster, Dir string
	Clients      []string
	Days         int
	Renew        bool
	Signing      bool // Also make keys that sign.
}

// request asks for one certificate: that of a process or, if process is 0, of a client.
type request struct {
	name    string // That of the files, without an extension.
	process process.ID
	hosts   []string // As given; nil if none are.
}

var (
	hostName   = regexp.MustCompile(`^(\*\.)?[\w-]{1,63}(\.[\w-]{1,63})*$`)
	clientName = regexp.MustCompile(`^\w[\w.@-]{0,63}$`)
	reserved   = regexp.MustCompile(`(?i)^(ca|p\d+)$`)
)

// requests checks the command line. The error is a *cli.UsageError.
func (o Options) requests(processes []string) ([]request, error) {
	switch {
	case len(processes)+len(o.Clients) == 0:
		return nil, cli.Usagef("no process and no --client: expected numbers of processes, such as 1 2 3")
	case len(processes) > 0 && o.Cluster == "":
		return nil, cli.Usagef("--cluster is missing: expected the name of the cluster")
	case o.Dir == "":
		return nil, cli.Usagef("--dir is empty: expected a directory")
	case o.Days < 1 || o.Days > caDays:
		return nil, cli.Usagef("--days %d: expected 1 to %d", o.Days, caDays)
	}
	var all []request
	for _, argument := range processes {
		r, err := parseProcess(argument)
		if err != nil {
			return nil, err
		}
		if o.Signing && r.process >= process.FirstClientKey {
			return nil, cli.Usagef("%q with --signing: expected a process below %d, where the keys of "+
				"clients begin", argument, process.FirstClientKey)
		}
		all = append(all, r)
	}
	for _, name := range o.Clients {
		if !clientName.MatchString(name) || reserved.MatchString(name) {
			return nil, cli.Usagef("--client %q: expected up to 64 letters, digits or ._@-, "+
				"and not the name of the CA or of a process", name)
		}
		if o.Signing && strings.HasSuffix(name, ".sign") {
			return nil, cli.Usagef("--client %q: expected a name that does not end in .sign, as the files "+
				"of keys that sign do", name)
		}
		all = append(all, request{name: name})
	}
	for i, r := range all {
		if slices.ContainsFunc(all[:i], func(other request) bool { return other.name == r.name }) {
			return nil, cli.Usagef("%s is given twice: expected each process and client once", r.name)
		}
	}
	return all, nil
}

// parseProcess reads PROCESS[=HOST,...]. A host may have a port, as under peers.
func parseProcess(argument string) (request, error) {
	number, hosts, hasHosts := strings.Cut(argument, "=")
	n, err := strconv.ParseUint(strings.TrimPrefix(number, "p"), 10, 32)
	if err != nil || n == 0 {
		return request{}, cli.Usagef("%q: expected the number of a process from 1, "+
			"perhaps with hosts: 4=db4.example.com,10.0.0.4", argument)
	}
	r := request{process: process.ID(n), name: process.ID(n).String()}
	if hasHosts {
		for host := range strings.SplitSeq(hosts, ",") {
			alone, port, err := net.SplitHostPort(host)
			if err == nil && strings.Trim(port, "0123456789") == "" {
				host = alone
			}
			if net.ParseIP(host) == nil && !hostName.MatchString(host) {
				return r, cli.Usagef("%q has the host %q: expected a DNS name in ASCII, or an IP address",
					argument, host)
			}
			r.hosts = append(r.hosts, host)
		}
	}
	return r, nil
}
