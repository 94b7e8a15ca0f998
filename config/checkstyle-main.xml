<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN" "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- Additional rules for src/main. Commands in the test sources, such as the simulation, may print. -->
<module name="Checker">
  <property name="severity" value="error"/>
  <property name="charset" value="UTF-8"/>
  <property name="fileExtensions" value="java"/>

  <!-- With AUDIT_FILE=stdout, printing is this class's job. A logger would hide a failed write. -->
  <module name="BeforeExecutionExclusionFileFilter">
    <property name="fileNamePattern" value="AuditLog\.java$"/>
  </module>

  <module name="RegexpSingleline">
    <property name="format" value="\bSystem\s*\.\s*(out|err)\b|\bprintStackTrace\s*\("/>
    <property name="message" value="Use the logger instead of printing."/>
  </module>
</module>
