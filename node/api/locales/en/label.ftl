### The fields of entries. `node/wording/src/fields.rs` explains the keys.

label-about = About
label-accessibility = Accessibility
label-adoption-provider = Provider
label-ags = Area
label-asset-costs = Publisher's prices
label-audience = For
label-class = Level
label-costs = Costs
label-effort_days = Introduction
label-licence = Licence
label-maintenance = Maintenance
label-nodes = Nodes
label-operating_model = Operation
label-paid = Paid
label-participants = Attendance
label-privacy = Privacy
label-publisher = Id
label-recommendation = Conclusion
label-requirements = Requirements
label-type = Type
label-url = Address
label-uses = Runs on
