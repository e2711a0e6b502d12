// An ID includes a sequence number, so that of an object which the node has removed does not name a newer one.
#include "tools/intercept/linux/sandbox/ipc_objects.hpp"

#include <sys/msg.h>
#include <sys/sem.h>
#include <sys/shm.h>

namespace orrery::programs {

IpcObjects::~IpcObjects() {
  for (const auto& [kind, id] : ids_) switch (kind) {
      case Kind::memory:
        shmctl(id, IPC_RMID, nullptr);
        break;
      case Kind::semaphores:
        semctl(id, 0, IPC_RMID);
        break;
      case Kind::queue:
        msgctl(id, IPC_RMID, nullptr);
        break;
    }
}

}  // namespace orrery::programs
