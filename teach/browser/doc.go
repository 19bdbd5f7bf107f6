// Package browser tests the teaching page in Chromium, as "paxon teach" and "paxon lab" serve and write
// it. It is a module of its own, so that the other tests need no browser.
//
//	(cd ../page && npm ci)                   installs axe-core
//	go test                                  needs chromium or google-chrome on the PATH
//	go test -tags hunt -timeout 0            has all stories, screens and devices, not a sample
//	go test -run '^$' -bench Budgets         measures sizes and times
//	go test -pictures ../../docs/teaching    also writes the screenshots, with the tag hunt all of them
package browser
