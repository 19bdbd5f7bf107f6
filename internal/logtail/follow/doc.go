// Package follow is logtail.Follow for suites of whole variants. It stands apart, because package seasons
// imports logtail.
package follow
