package catalog

import "paxon/seasons"

// SeasonOf finds one built-in season, such as "quorums=n-1:2".
func SeasonOf(name string) (seasons.Season, error) { return (*Catalog)(nil).season(name, name) }
