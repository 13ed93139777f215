<?xml version="1.0" encoding="utf-8"?>
<!-- Every attribute may be read, nothing else: no list, no write, no operation. -->
<restrict>
  <http>
    <method>get</method>
  </http>
  <commands>
    <command>read</command>
  </commands>
</restrict>
