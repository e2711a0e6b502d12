"""For each product, a customer looks at the price just before the merchant raises it, and then again."""

import threading
import time

from testing import always, attempt, call, numbers, record


def raise_price(product: str) -> None:
    look = threading.Thread(target=attempt, args=["cache", "GET", f"/prices/{product}"])
    look.start()
    time.sleep(0.1)
    price = call("origin", "PUT", f"/prices/{product}/12")
    record([product, price])
    look.join()
    shown = call("cache", "GET", f"/prices/{product}")
    always("a customer never sees an outdated price", shown == price, product=product, shown=shown, price=price)


for number in numbers(pause=0.5):
    threading.Thread(target=raise_price, args=[f"product-{number:03}"]).start()
