<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE configuration [
  <!ENTITY folder "/var/log">
]>
<configuration scan="true" xmlns:x="urn:example">
  <!-- 日志 -->
  <property name="url" value="db?a=1&amp;b=2"/>
  <appender name='file' x:level="${LEVEL:-info}">
    <file>&folder;/shop.log</file>
    <pattern><![CDATA[%d <%t> %m%n]]></pattern>
    <title>商店 &#x4e16;</title>
  </appender>
</configuration>
