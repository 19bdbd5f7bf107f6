package imaging_test

import (
	"errors"
	"math/big"
	"net"
	"net/netip"
	"net/url"
	"time"
	_ "time/tzdata"
)

// The files in testdata have the state of newShop, and its map of items. It must stay as it is.
type (
	shop struct {
		Name    string
		Items   map[string]item
		Opens   map[time.Time]bool
		Owner   *Person
		Options map[string]any
		Failure error
	}
	item struct {
		Stock  int
		Tags   []string `msgpack:"Labels,omitempty"`
		Photo  []byte
		Price  *big.Float
		Sold   *big.Int
		Since  time.Time
		Server net.IP
		Peer   netip.AddrPort
		Page   *url.URL
		*Person
	}
	Person struct {
		First string
		Age   uint8
	}
)

func newShop() *shop {
	berlin, _ := time.LoadLocation("Europe/Berlin")
	noon := time.Unix(1_800_000_000, 5).UTC()
	return &shop{
		Name: "\xff", Owner: &Person{"Ada", 36}, Failure: errors.New("sold out"),
		Opens:   map[time.Time]bool{noon: true},
		Options: map[string]any{"a": []any{1.5, "b", nil}, "c": true},
		Items: map[string]item{
			"tea": {
				Stock: -3, Tags: []string{"green"}, Photo: []byte{0, 1}, Sold: big.NewInt(1 << 40),
				Price: new(big.Float).SetPrec(100).SetInt64(3), Since: noon.In(berlin),
				Server: net.IP{10, 0, 0, 1},
				Peer:   netip.MustParseAddrPort("[::1]:80"), Page: &url.URL{Host: "a", Path: "b"},
				Person: &Person{First: "Bob"},
			},
			"cup": {Since: noon.In(time.FixedZone("", 7200)), Person: &Person{}},
		},
	}
}
