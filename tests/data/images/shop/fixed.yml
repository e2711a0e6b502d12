# Added to compose.yml, this repairs the shop's seeded bug.
services:
  shop-api:
    environment: {SHOP_FIXED: "1"}
