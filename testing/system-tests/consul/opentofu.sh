# Tests OpenTofu's backend "consul". Run it with "consul-test opentofu".
# shellcheck shell=bash

# tofu_at WORKER_NUMBER ARGUMENT...
tofu_at() {
  CONSUL_HTTP_ADDR=$(consul_url "$1") tofu "${@:2}"
}

use_prefix tofu/ CONSUL_HTTP_TOKEN
unset "${!TF_@}"
from_page backend.tf
cat >main.tf <<'END'
# In the default workspace, the first apply runs until you delete the file "applying".
resource "terraform_data" "slow" {
  count = terraform.workspace == "default" ? 1 : 0
  provisioner "local-exec" {
    command = "touch applying; while [ -e applying ]; do sleep 0.1; done"
  }
}
output "text" {
  value     = file("text")
  sensitive = true
}
END
tofu_at 1 init >>tofu.out

section 'a second apply is locked out'
echo first >text
CONSUL_HTTP_ADDR=$(consul_url 1) start first tofu apply -auto-approve
first=$!
await test -e applying
# Only the report of a lock's holder names the operation. The time limit ends an apply that was not locked out.
CONSUL_HTTP_ADDR=$(consul_url 2) fails_with OperationTypeApply timeout 60 tofu apply -auto-approve
rm applying
wait "$first"
prints first tofu_at 2 output -raw text
echo second >text
tofu_at 2 apply -auto-approve >>tofu.out

section 'a state of 2 MB, in another workspace'
tofu_at 1 workspace new large >>tofu.out
head -c 1600000 /dev/urandom | base64 -w 0 >text
tofu_at 1 apply -auto-approve >>tofu.out
tofu_at 2 output -raw text | cmp text -

section 'workspaces are separate'
prints $'  default\n* large' tofu_at 2 workspace list
tofu_at 2 workspace select default >>tofu.out
prints second tofu_at 1 output -raw text
tofu_at 2 workspace delete -force large >>tofu.out
prints '* default' tofu_at 1 workspace list
