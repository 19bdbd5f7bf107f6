package secure

import (
	"crypto/x509"
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"paxon/process"
)

// scheme is that of the URIs that name processes.
const scheme = "paxon"

// ProcessName returns the name of a process in its certificate, such as paxon://p3/orders. It is a subject
// alternative name of type URI. The cluster's name is the path, percent-encoded where a URI needs that.
func ProcessName(cluster string, p process.ID) *url.URL {
	return &url.URL{Scheme: scheme, Host: p.String(), Path: "/" + cluster}
}

// names says whether a certificate has the name of a process. It may have those of others, too.
func names(c *x509.Certificate, cluster string, p process.ID) bool {
	name := ProcessName(cluster, p).String()
	return slices.ContainsFunc(c.URIs, func(u *url.URL) bool {
		spelt := *u
		spelt.RawPath = "" // Issuers differ in which characters they encode.
		return spelt.String() == name
	})
}

// Processes returns the processes of a cluster that the certificate names, at least one. The error is a
// *FileError.
func (f Files) Processes(cluster string) (all []process.ID, err error) {
	if f.Cert == "" {
		return nil, missing("cert")
	}
	_, err = watchFiles(f, nil, func(c *credentials) error {
		for _, u := range c.chain[0].URIs {
			number, _ := strconv.ParseUint(strings.TrimPrefix(u.Host, "p"), 10, 16) // Or 0.
			if p := process.ID(number); p != 0 && names(c.chain[0], cluster, p) {
				all = append(all, p)
			}
		}
		if all == nil {
			return file{"cert", f.Cert}.wrong("names "+named(c.chain[0]),
				fmt.Sprintf("a process of the cluster %q, such as URI:%v", cluster, ProcessName(cluster, 4)))
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	return all, nil
}

// processesOf returns the names of processes in a certificate.
func processesOf(c *x509.Certificate) (all []string) {
	for _, u := range c.URIs {
		if u.Scheme == scheme {
			all = append(all, u.String())
		}
	}
	return all
}

// named lists the processes that a certificate names, for a message.
func named(c *x509.Certificate) string {
	all := processesOf(c)
	if len(all) == 0 {
		return "no process"
	}
	return fmt.Sprintf("%.300s", strings.Join(all, " and "))
}
