# The sequential model, which predicts each reply.
keyspace_sources += files(
  'model.cpp',
)
