package shell

import (
	"fmt"

	"paxon/seasons"
	"paxon/seasons/catalog"
)

// CatalogOf checks the seasons of a program and returns its catalog, which is nil if there are none.
func CatalogOf(own []seasons.Season) (*catalog.Catalog, error) {
	if len(own) == 0 {
		return nil, nil
	}
	c, err := catalog.New(own...)
	if err != nil {
		return nil, err
	}
	for _, s := range own {
		v, err := c.ByName(s.Name)
		if err == nil {
			err = v.Complete()
		}
		if err != nil {
			return nil, fmt.Errorf("season %q: %w", s.Name, err)
		}
	}
	return c, nil
}
