<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN" "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- Additional rules for src/main. Commands in the test sources, such as the simulation, may print. -->
<module name="Checker">
  <property name="severity" value="error"/>
  <property name="charset" value="UTF-8"/>
  <property name="fileExtensions" value="java"/>

  <module name="RegexpSingleline">
    <property name="format" value="\bSystem\s*\.\s*(out|err)\b|\bprintStackTrace\s*\("/>
    <property name="message" value="Use the logger instead of printing."/>
  </module>
</module>
