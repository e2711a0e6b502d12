// A failure's signature names the role of the node at which it happened.
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "tests/algorithms/store/stories.hpp"
#include "tools/engine/signature/failure_signature.hpp"

namespace orrery::campaign::signature_test {

TEST_CASE("a node that is neither a server nor a client is called by its group") {
  const sim::Plan plan = store::test::story(R"("mutants": ["store.order_not_written"],
      "faults": [{"at": "1s", "op": "leave n4", "client": "admin"}])");
  SignatureObserver observer(plan);
  REQUIRE(sim::run(plan, 1, &observer).violation);
  CHECK(observer.signature() == std::vector<std::string>{"deliver Ask at coordinator"});
}

}  // namespace orrery::campaign::signature_test
