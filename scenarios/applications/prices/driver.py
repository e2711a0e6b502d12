"""For one product after another, a customer looks at the price just before the merchant raises it, and then again."""

import random
import threading
import time

from testing import always, call, numbers, record

for number in numbers(pause=0.1):
    product = f"product-{number:03}"
    look = threading.Thread(target=call, args=["cache", "GET", f"/prices/{product}"])
    look.start()
    time.sleep(random.uniform(0.05, 0.2))
    price = call("origin", "PUT", f"/prices/{product}/12")
    record([product, price])
    look.join()
    shown = call("cache", "GET", f"/prices/{product}")
    always("a customer never sees an outdated price", shown == price, product=product, shown=shown, price=price)
