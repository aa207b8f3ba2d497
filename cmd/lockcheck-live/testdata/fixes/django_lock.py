"""Locks through Django's caches with 3600 as the second argument, and as timeout. Takes the address."""

import sys

from django.conf import settings
from django.core.cache import caches

backend = {"BACKEND": "django_redis.cache.RedisCache", "LOCATION": f"redis://{sys.argv[1]}"}
settings.configure(CACHES={"default": backend})
caches["default"].lock("second", 3600).acquire()
caches["default"].lock("named", timeout=3600).acquire()
