<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN" "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- Rules for all Java files, main and test. Every violation is an error and cannot be suppressed. -->
<module name="Checker">
  <property name="severity" value="error"/>
  <property name="charset" value="UTF-8"/>
  <property name="fileExtensions" value="java"/>

  <!-- Size limits. Split code that exceeds them. -->
  <module name="FileLength">
    <property name="max" value="400"/>
  </module>
  <module name="LineLength">
    <property name="max" value="120"/>
    <property name="ignorePattern" value="^(package|import) |https?://"/>
  </module>
  <module name="FileTabCharacter">
    <property name="eachLine" value="true"/>
  </module>

  <!-- Sleeping makes code slow or flaky. Compose futures instead, and in tests await the condition. -->
  <module name="RegexpSingleline">
    <property name="format" value="\bThread\s*\.\s*sleep\b|\bTimeUnit\s*\.\s*\w+\s*\.\s*sleep\b|\bLockSupport\s*\.\s*park"/>
    <property name="message" value="Do not sleep: await the condition."/>
  </module>
  <module name="RegexpSingleline">
    <property name="format" value="@(Disabled|Ignore)"/>
    <property name="message" value="Do not disable a test. Fix it or delete it."/>
  </module>
  <module name="RegexpSingleline">
    <property name="format" value="\b(TODO|FIXME|XXX)\b"/>
    <property name="message" value="Do it now, or write it down in the issue tracker."/>
  </module>
  <module name="RegexpSingleline">
    <property name="format" value="\b(spotless|CHECKSTYLE|formatter):\s*(off|OFF)\b"/>
    <property name="message" value="Do not suppress a check. Fix the violation."/>
  </module>

  <module name="RegexpSingleline">
    <property name="id" value="printing"/>
    <property name="format" value="\bSystem\s*\.\s*(out|err)\b|\bprintStackTrace\s*\(\)"/>
    <property name="message" value="Use the logger instead of printing."/>
  </module>
  <!-- Tests may print. With AUDIT_FILE=stdout, so does the audit log, because a logger would hide a failed write. -->
  <module name="SuppressionSingleFilter">
    <property name="id" value="printing"/>
    <property name="files" value="src.test.java|AuditLog\.java$"/>
  </module>

  <module name="TreeWalker">
    <module name="MethodLength">
      <property name="max" value="50"/>
    </module>
    <module name="ParameterNumber">
      <property name="max" value="8"/>
    </module>

    <module name="AvoidStarImport"/>
    <module name="UnusedImports"/>
    <module name="RedundantImport"/>
    <module name="NeedBraces"/>
    <module name="EmptyCatchBlock"/>
    <module name="OneTopLevelClass"/>
    <module name="OuterTypeFilename"/>
    <module name="EqualsHashCode"/>
    <module name="StringLiteralEquality"/>
  </module>
</module>
