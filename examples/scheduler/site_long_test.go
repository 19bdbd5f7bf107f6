//go:build long

package main

import "testing"

func TestJoinedAndUpgradedUnderLoadAndKills(t *testing.T) { newSite(t).joinAndUpgrade() }
