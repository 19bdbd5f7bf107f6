// Package lazygc makes a test program collect garbage less often. A test file imports it for that effect.
//
// Simulated runs allocate much and keep little, so the default setting spends a quarter of their time on
// collections. The scripts of .ci set GOGC instead, but a plain "go test ./..." has no such setting.
package lazygc
