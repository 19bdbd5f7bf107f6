// Package browser tests the teaching page in Chromium, as "paxon teach" and "paxon lab" serve and write
// it. It is a module of its own, so that the other tests need no browser.
//
//	(cd ../page && npm ci)                   installs axe-core
//	go test                                  needs chromium or google-chrome on the PATH
//	go test -tags hunt -timeout 0            has all stories, screens and devices, not a sample
//	go test -run '^$' -bench Budgets         measures sizes and times
//	go test -pictures ../../docs/teaching    also writes the screenshots, with the tag hunt all of them
//
// The folder of -pictures must exist. This command records the animation of README:
//
//	go test -run '^$' -bench Animation -pictures ../../docs/teaching
//
// A written folder holds the WebAssembly as gzip in scripts, so a web server sends more than with brotli.
package browser
