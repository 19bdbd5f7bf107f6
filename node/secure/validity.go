package secure

import (
	"cmp"
	"crypto/x509"
	"errors"
	"slices"
	"time"

	"paxon/internal/curable"
)

// judge returns why credentials cannot be used now. Fit may be nil. The error is curable if only the times
// are wrong, because the clock may be corrected.
func (f Files) judge(c *credentials, fit func(*credentials) error) error {
	if fit == nil {
		fit = func(*credentials) error { return nil }
	}
	err := f.checkTimes(c)
	if err == nil {
		err = fit(c)
	}
	if err == nil {
		return nil
	}
	lasting := fit(c.timeless())
	untimely, is := errors.AsType[*FileError](err)
	switch {
	case is && lasting == nil:
		untimely.Err = curable.Mark(errors.New("a certificate is not valid now"))
		return err
	case is && untimely.Key == "ca": // The file of an earlier CA was not replaced.
		return err
	}
	return cmp.Or(lasting, err)
}

// checkTimes returns a *FileError unless the own chain and at least one CA are valid now.
func (f Files) checkTimes(c *credentials) error {
	cert, ca := file{"cert", f.Cert}, file{"ca", f.CA}
	for _, own := range c.chain {
		if err := cert.validNow(own); err != nil {
			return err
		}
	}
	valid := func(root *x509.Certificate) bool { return ca.validNow(root) == nil }
	if len(c.trusted) == 0 || slices.ContainsFunc(c.trusted, valid) {
		return nil
	}
	return ca.validNow(longestLived(c.trusted))
}

// timeless returns a copy whose certificates are valid now. It only serves to explain a refusal.
func (c *credentials) timeless() *credentials {
	return &credentials{chain: withoutTimes(c.chain), roots: poolOf(withoutTimes(c.trusted))}
}

// withoutTimes returns copies that are valid now. Their signatures still hold, which cover the raw bytes.
func withoutTimes(all []*x509.Certificate) (copies []*x509.Certificate) {
	for _, c := range all {
		valid := *c
		valid.NotBefore, valid.NotAfter = time.Time{}, time.Now().AddDate(1, 0, 0)
		copies = append(copies, &valid)
	}
	return copies
}

// validNow returns a *FileError if the certificate has expired, or is not valid yet.
func (f file) validNow(c *x509.Certificate) error {
	if problem, remedy := outdated(c); problem != "" {
		return f.wrong("has a certificate that "+problem, "a valid one: "+remedy)
	}
	return nil
}

// outdated says why a certificate is not valid now, and what to do. Both are empty if it is valid.
func outdated(c *x509.Certificate) (problem, remedy string) {
	switch now := time.Now(); {
	case now.After(c.NotAfter) && c.IsCA:
		return "expired at " + stamp(c.NotAfter), `renew it; with "paxon certs", make a new CA: see ` +
			`"A certificate has expired" in docs/recovery.md`
	case now.After(c.NotAfter):
		return "expired at " + stamp(c.NotAfter), "renew it"
	case now.Before(c.NotBefore):
		return "is not valid before " + stamp(c.NotBefore), "check the clocks"
	}
	return "", ""
}

func stamp(t time.Time) string { return t.UTC().Format(time.RFC3339) }
